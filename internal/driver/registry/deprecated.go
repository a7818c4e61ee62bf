package registry

// askerOf is the code behind [Spec.Asker]. It is written once, before main starts.
//
// This is an exception to the rule against global state. Releases have the method Spec.Asker, which takes no argument and must work on
// a Spec that a program has written as a literal. So no value can carry the code to it, and an import would link every client library.
var askerOf func(Spec) (Asker, bool)

// SetAskerOf gives [Spec.Asker] its code. Only package released calls it.
func SetAskerOf(code func(Spec) (Asker, bool)) { askerOf = code }

// Asker returns the driver that the spec names if it is an Asker. It starts no program and opens no connection.
//
// It is for programs that import pkg/harness. The harness itself calls [CanAsk] or builtin.AskerOf.
func (s Spec) Asker() (Asker, bool) {
	if askerOf == nil {
		panic("registry: Spec.Asker needs an import of whitewater/internal/driver/released: call builtin.AskerOf instead")
	}
	return askerOf(s)
}

package node

import "reflect"

// checkSendable ends the process if a message contains a value whose type would change in transit. MessagePack loses the Go type of a value
// in an interface, so only simple types are allowed there. This package's commands are strings, but the lab's Raft may add its own entries.
func checkSendable(method string, args any) {
	eachInterface(reflect.ValueOf(args), func(field reflect.Value) {
		switch value := field.Interface().(type) {
		case string, int, bool, []byte:
		default:
			fail("%s sends a %T in an interface, whose type would be lost: only string, int, bool and []byte are supported there", method, value)
		}
	})
}

// restoreTypes restores the Go type of integers in the interface fields of a received message.
func restoreTypes(message any) {
	eachInterface(reflect.ValueOf(message), func(field reflect.Value) {
		if number := field.Elem(); number.CanInt() {
			field.Set(reflect.ValueOf(int(number.Int())))
		}
	})
}

// eachInterface calls visit for each non-nil interface value that is reachable through exported fields.
func eachInterface(v reflect.Value, visit func(reflect.Value)) {
	switch v.Kind() {
	case reflect.Pointer:
		if !v.IsNil() {
			eachInterface(v.Elem(), visit)
		}
	case reflect.Interface:
		if !v.IsNil() {
			visit(v)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if v.Type().Field(i).IsExported() {
				eachInterface(v.Field(i), visit)
			}
		}
	case reflect.Slice, reflect.Array:
		if k := v.Type().Elem().Kind(); k == reflect.Struct || k == reflect.Interface || k == reflect.Pointer {
			for i := range v.Len() {
				eachInterface(v.Index(i), visit)
			}
		}
	}
}

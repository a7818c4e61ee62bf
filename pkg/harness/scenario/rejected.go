package scenario

import "strings"

// rejected reports err, a validation error of package chaos, as a mistake in v. Such an error begins with the name of a field. The
// mistake is shown at the key of that field. rejected looks for that key in v first, and then in the nested mappings whose keys are listed
// in "within".
func (v value) rejected(err error, within ...string) {
	if err == nil {
		return
	}
	text := proxyWords.Replace(err.Error())
	field := text[:strings.IndexFunc(text+" ", func(c rune) bool { return !(c >= 'a' && c <= 'z' || c == '_') })]
	for _, at := range append([]value{v}, v.each(within)...) {
		if in := at.at(field); field != "" && in.Given() {
			if !strings.HasPrefix(text, field+",") {
				text = strings.TrimLeft(text[len(field):], ": ")
			}
			in.Wrong("%s", text)
			return
		}
	}
	v.Wrong("%s", text)
}

// proxyWords turns names of the proxy's fields into keys of a scenario file.
var proxyWords = strings.NewReplacer("window_ms", "window_time", "after_ms", "delay", "_ms", "", `direction "one_way"`, "one_way")

func (v value) each(keys []string) []value {
	var all []value
	for _, key := range keys {
		all = append(all, v.at(key))
	}
	return all
}

package survey

// ChangingCalls names the calls of the suite's last run that have caused an effect, and that another run has lacked. They are no sites.
func (s *Survey) ChangingCalls() (names []string) {
	runs := map[string]map[int]bool{} // in which each call has caused any request
	hasEffect := map[string]bool{}
	for _, u := range s.routes {
		for _, o := range u.occurrences {
			name := s.calls[o.call]
			if runs[name] == nil {
				runs[name] = map[int]bool{}
			}
			runs[name][o.run] = true
			hasEffect[name] = hasEffect[name] || (o.isEffect && o.run == len(s.runs)-1)
		}
	}
	for name, has := range hasEffect {
		if has && name != "" && len(runs[name]) < len(s.runs) {
			names = append(names, name)
		}
	}
	return names
}

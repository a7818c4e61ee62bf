package campaign

import (
	"crypto/sha256"
	"fmt"

	"whitewater/internal/campaign/huntfolder"
	"whitewater/internal/check"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

// noteProperties copies into the record of a run what it has shown of the system's own properties.
func (k *Knowledge) noteProperties(run *huntfolder.Run, all []runfolder.Property) {
	for _, p := range all {
		sum := sha256.Sum256(fmt.Appendf(nil, "%q", []string{p.Check, p.Kind, p.ID, p.Message}))
		key := fmt.Sprintf("%x", sum[:5])
		if !k.declared[key] {
			if len(k.declared) >= maxSeen {
				continue
			}
			cause := trial.SymptomOf(check.Finding{Check: p.Check, Kind: check.KindProperty, Said: p.Message}).Broad
			k.declared[key] = true
			run.Declared = append(run.Declared, huntfolder.Property{Key: key, Kind: p.Kind, Message: p.Message, Code: p.Code, Cause: cause})
		}
		switch shown := &run.Properties; p.Outcome {
		case runfolder.Held:
			shown.Held = append(shown.Held, key)
		case runfolder.Broken:
			shown.Broken = append(shown.Broken, key)
		case runfolder.Excused:
			shown.Excused = append(shown.Excused, key)
		case runfolder.NeverTrue:
			shown.NeverTrue = append(shown.NeverTrue, key)
		}
	}
}

package compose

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/compose-spec/compose-go/v2/dotenv"
	"github.com/compose-spec/compose-go/v2/types"
)

var errGrows = errors.New("look for variables that repeat each other")

// readEnv returns the variables of some files. Their values can use earlier ones and those that are set, up to MaxBytes in all.
// Without that limit, forty lines that each double a value would fill any memory.
func readEnv(set types.Mapping, files []string) (types.Mapping, error) {
	values := types.Mapping{}
	inserted := 0
	lookUp := func(name string) (string, bool) {
		value, isSet := set[name]
		if !isSet {
			value, isSet = values[name]
		}
		inserted += len(value)
		if inserted > MaxBytes {
			return "", true // the parser cannot be stopped
		}
		return value, isSet
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if errors.Is(err, fs.ErrNotExist) {
			return values, fmt.Errorf("couldn't find env file: %s", file)
		} else if err != nil {
			return values, err
		}
		err = dotenv.ParseWithFormat(bytes.NewReader(text), file, values, lookUp, dotenv.DotEnv)
		if inserted > MaxBytes {
			return nil, fmt.Errorf("%s grows larger than %d MiB when its variables are replaced: %w", file, MaxBytes>>20, errGrows)
		} else if err != nil {
			return values, err
		}
	}
	return values, nil
}

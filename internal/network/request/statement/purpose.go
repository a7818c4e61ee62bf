package statement

import (
	"regexp"

	"whitewater/internal/network/request"
)

var (
	prepares = regexp.MustCompile(`^(login|prepare|ping|SET|USE|BEGIN|START|ROLLBACK|DISCARD)\b[^;]*$|^\(empty\)$`)
	reads    = regexp.MustCompile(`^(SELECT|SHOW)( [^;]*)?$`)
	removes  = regexp.MustCompile(`(^|; )(DELETE|TRUNCATE)\b`)
	begins   = regexp.MustCompile(`^(BEGIN|ROLLBACK)( |$)`)
	commits  = regexp.MustCompile(`^COMMIT( |$)`)
)

// Purpose tells what the statements of a name are for.
func Purpose(name string) request.Purpose {
	only := prepares.MatchString(name)
	return request.Purpose{
		Prepares: only, LogsIn: name == "login", MayWrite: !only && !reads.MatchString(name), Removes: removes.MatchString(name),
		Begins: begins.MatchString(name), Commits: commits.MatchString(name),
	}
}

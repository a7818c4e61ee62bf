package scripts

import "testing"

func TestCheck_SaysAllThatIsMissing(t *testing.T) {
	p := newProject(t)
	p.want(`mkdir path && for name in bash git grep make mkdir; do ln -s "$(command -v $name)" path; done`, 0)
	const check = `PATH="$PWD/path" XDG_CACHE_HOME="$PWD/cache" MAMBA_EXE= make check`

	p.write(".git/shallow", "")
	p.want(check, 2, "go is not in PATH", "git fetch --unshallow", "actionlint nodejs: put micromamba into PATH", "nothing was checked")

	p.want("rm -rf .git", 0)
	p.want(check, 2, "no git history", "nothing was checked")
}

package consoletest

import (
	"testing"

	"whitewater/internal/report/console/consoletest"
)

type Console = consoletest.Console

const Token = consoletest.Token

func Start(t *testing.T) *Console { return consoletest.Start(t) }

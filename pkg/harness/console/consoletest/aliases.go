package consoletest

import (
	"testing"

	_ "whitewater/internal/driver/released" // for the method Asker of a system's Client
	"whitewater/internal/report/console/consoletest"
)

type Console = consoletest.Console

const Token = consoletest.Token

func Start(t *testing.T) *Console { return consoletest.Start(t) }

package listdriver

// The functions of this file are pure. They choose an outcome from facts, which round.go collects. The first case that applies counts.

// conclusion is what a copy's last round has come to.
type conclusion string

const (
	roundOnlyWarns   conclusion = "only faults that the user has not asked for can have caused the trouble, so it is a warning"
	roundConfirms    conclusion = "a suspect has gone wrong again, alone on a new system"
	roundNeedsSecond conclusion = "a wrong result did not recur in its first try on a new system"
	roundPassed      conclusion = "the checkpoint has passed"
	roundIsSpoilt    conclusion = "a fault that has failed by itself may explain whatever else has gone wrong"
	roundIsBisected  conclusion = "the checkpoint has gone wrong, and any fault before it may be the cause"
	roundHasTrouble  conclusion = "the run has gone wrong before its faults, or the host may be to blame"
	roundSaysNothing conclusion = "the checkpoint has no verdict, and nothing has gone wrong"
)

// checkpoint is how the checks at the end of a round have ended, apart from its attempts.
type checkpoint int

const (
	checksPassed checkpoint = iota
	checksFailed
	systemInDoubt // a failure has an excuse, and the system may be to blame
	hostInDoubt   // likewise, but the host was too busy, or the watch too short
	failedToStart
	checksAreBlind // the run is unknown for any other reason
)

// roundFacts is all that the conclusion of a round depends on.
type roundFacts struct {
	checkpoint checkpoint
	hasActed   bool // a fault had acted before anything showed
	onlyWarns  bool // those faults can only warn, and the trouble is not from a starved host

	isAlone        bool // the copy had one suspect, and nothing else
	isWrongAgain   bool // its attempt has had a wrong result
	isFirstConfirm bool // it had a wrong result before, and this is its first try on a new system
	hadOneTest     bool // that system ran only its test

	hadWrongResult bool // a fault of the round has failed by itself
	hasFinding     bool // and is a finding by now
}

func concludeRound(f roundFacts) conclusion {
	hasGoneWrong := f.checkpoint == checksFailed || f.checkpoint == systemInDoubt
	hasOwnFailure := f.checkpoint == checksFailed && f.hasActed && !f.hasFinding
	mayNeedMore := f.checkpoint == checksPassed || f.hadOneTest // a race, or the other tests
	switch {
	case f.onlyWarns:
		return roundOnlyWarns
	case f.isAlone && f.isWrongAgain:
		return roundConfirms
	case f.isAlone && f.isFirstConfirm && mayNeedMore:
		return roundNeedsSecond
	case f.checkpoint == checksPassed:
		return roundPassed
	case f.hadWrongResult && !hasOwnFailure:
		return roundIsSpoilt
	case hasGoneWrong && f.hasActed && f.isAlone:
		return roundConfirms
	case hasGoneWrong && f.hasActed:
		return roundIsBisected
	case f.checkpoint != checksAreBlind:
		return roundHasTrouble
	}
	return roundSaysNothing
}

// tryFacts is what is known of one fault in a round whose checkpoint has passed.
type tryFacts struct {
	wasStuckBefore bool       // an earlier fault may have kept its attempt from getting anywhere
	isUndecided    bool       // its attempt has no verdict
	hitAnotherTest bool       // it was meant for one test, and met the whole suite
	miss           *missFacts // nil: the fault has met something
}

func concludeTry(f tryFacts) outcome {
	switch {
	case f.wasStuckBefore:
		return suiteWasStuck()
	case f.isUndecided:
		return suiteDidNotRecover()
	case f.hitAnotherTest:
		return hitAnotherTest()
	case f.miss != nil:
		return concludeMiss(*f.miss)
	}
	return survived()
}

// missFacts is what is known of a fault that has met nothing.
type missFacts struct {
	isSeriesInOneTest bool
	isOptional        bool   // a sound system may never give it a chance
	isShadowed        bool   // this is its last try, and an earlier fault of the round has hit the same link
	notMade           string // why the step was not carried out; "": the fault is at a request
	stillComes        bool   // its request has come since the first fault of the run
}

func concludeMiss(f missFacts) outcome {
	switch {
	case f.isSeriesInOneTest:
		return testTooShort()
	case f.isOptional:
		return noChance()
	case f.isShadowed:
		return shadowed()
	case f.notMade != "":
		return stepNotMade(f.notMade)
	case f.stillComes:
		return requestTooRare()
	}
	return requestStopped()
}

# Attempts on the program test/zoo/till. NAME.zip is the folder of a real run with the faults of a row, each as an attempt.
# To add a row, or to record one again after the records have gained a fact:
#
#   go test ./test/zoo -run TestRecordAttempts/NAME -zoo.record    (without /NAME: all rows)
#   go test ./internal/judge -run TestAttempts
#
# suite is one of test/zoo/till/suites.go. want is the outcome of an attempt, and masked its Evidence.IsMasked.
# says is a part of the run's summary, or of a warning. A row without "says" must have no warning.

- name: one-route-retries
  why: two routes make the same charge, and only one repeats it
  suite: one-route-retries
  attempts:
    - {fault: "request: {from: api, to: pay, name: POST /charges, call: POST /orders, then: lose-reply}", want: reported}
    - {fault: "request: {from: api, to: pay, name: POST /charges, call: POST /renewals, then: lose-reply}", want: wrong, masked: true}
  verdict: fail
  says: want 1 charge, got 2

- name: one-test-counts
  why: each timeout charges twice, but only the third test counts
  suite: one-test-counts
  attempts:
    - {fault: "request: {from: api, to: pay, name: POST /charges, then: late-reply}", want: unnoticed, masked: true}
    - {fault: "request: {from: api, to: pay, name: POST /charges, nth: 3, then: late-reply}", want: wrong, masked: true}
  verdict: fail
  says: want 1 charge, got 2

- name: count-through-service
  why: a fault at the read that counts gives only an error, and must not hide the fault at the charge
  suite: count-through-service
  attempts:
    - {fault: "request: {from: api, to: pay, name: 'GET /charges/{}', then: late-reply}", want: reported}
    - {fault: "request: {from: api, to: pay, name: POST /charges, then: late-reply}", want: wrong, masked: true}
  verdict: fail
  says: want 1 charge, got 2

- name: two-seconds
  why: two charges are no time limit of two seconds
  suite: two-seconds
  attempts:
    - {fault: "request: {from: api, to: pay, name: POST /charges, then: late-reply}", want: wrong, masked: true}
  verdict: fail
  says: want 1 charge, got 2

- name: read-behind-login
  why: a failed login is reported, but the rarer read turns an error into an empty list
  suite: read-behind-login
  attempts:
    - {fault: "request: {from: api, to: pay, name: 'GET /sessions/{}', then: close}", want: reported}
    - {fault: "request: {from: api, to: pay, name: 'GET /charges/{}', then: close}", want: wrong, masked: true}
  verdict: fail
  says: want 1 charge, got 0

- name: read-behind-ping
  why: the service hides a failed ping, which proves nothing about the read behind it
  suite: read-behind-login
  attempts:
    - {fault: "request: {from: api, to: pay, name: GET /ping, then: close}", want: unnoticed, masked: true}
  verdict: pass

- name: lost-upload
  why: no test sees that a power loss has taken uploads, but the run must warn
  suite: lost-upload
  attempts:
    - {fault: "power: api", want: reported}
  verdict: pass
  says: after the faults it is not found

- name: late-job
  why: the job is done after the test has given up
  suite: late-job
  attempts:
    - {fault: "request: {from: api, to: pay, name: POST /charges, then: lose}", want: late}
  verdict: pass

- name: dropped-job
  why: a lost job only warns
  suite: dropped-job
  attempts:
    - {fault: "request: {from: api, to: pay, name: POST /charges, then: lose}", want: lost, masked: true}
  verdict: pass
  says: this work was not done

- name: dropped-job-promised
  why: a lost job breaks a promise
  suite: dropped-job
  flags: --promises no-lost-writes
  attempts:
    - {fault: "request: {from: api, to: pay, name: POST /charges, then: lose}", want: lost, masked: true}
  verdict: fail
  says: this work was not done

- name: doubled-job
  why: polling does not excuse a double charge
  suite: doubled-job
  attempts:
    - {fault: "request: {from: api, to: pay, name: POST /charges, then: lose-reply}", want: wrong, masked: true}
  verdict: fail
  says: want 1 charge, got 2

- name: time-limit
  why: the runner ends the test before the service answers
  suite: time-limit
  attempts:
    - {fault: "request: {from: api, to: pay, name: POST /charges, then: late-reply}", want: reported}
  verdict: pass

- name: retried-renewal
  why: a test sees a double charge, and its retry passes
  suite: retried-renewal | cat
  attempts:
    - {fault: "request: {from: api, to: pay, name: POST /charges, then: lose-reply}", want: wrong, masked: true}
  verdict: fail
  says: want 1 charge, got 2

- name: retried-order
  why: a test is retried after an error, and another always fails
  suite: retried-order | cat
  attempts:
    - {fault: "request: {from: api, to: pay, name: POST /charges, then: lose-reply}", want: reported}
  verdict: pass
  says: test_b

- name: sorry-page
  why: a redirect promises nothing, and the next page tells of the error
  suite: sorry-page
  attempts:
    - {fault: "request: {from: api, to: pay, name: POST /charges, then: lose}", want: odd}
  verdict: pass
  says: got a redirect to another place than usual

- name: eager-form
  why: a redirect excuses no double charge
  suite: eager-form
  attempts:
    - {fault: "request: {from: api, to: pay, name: POST /charges, then: lose-reply}", want: wrong, masked: true}
  verdict: fail
  says: done more often than usual

- name: name-is-taken
  why: the test repeats a sign-up, and is rightly told that its name is taken
  suite: name-is-taken
  attempts:
    - {fault: "request: {from: clients, to: api, name: POST /sign-ups, then: lose-reply}", want: odd}
  verdict: pass
  says: sent `POST /sign-ups` again

- name: careless-page
  why: the page hides an error, so the test goes on
  suite: careless-page
  attempts:
    - {fault: "request: {from: api, to: pay, name: POST /charges, call: POST /orders, then: lose}", want: odd}
  verdict: pass
  says: as after a success

- name: random-order
  why: each try shows the double charge in another test
  suite: random-order
  attempts:
    - {fault: "request: {from: api, to: pay, name: POST /charges, then: lose-reply}", want: wrong, masked: true}
  verdict: fail
  says: want 1 charge, got 2

<?xml version="1.0" encoding="utf-8"?><testsuites><testsuite name="pytest" errors="0" failures="1" skipped="0" tests="2" time="0.071" timestamp="2026-12-31T12:56:13.476963"><testcase classname="test_shop" name="test_lists" time="0.001" /><testcase classname="test_shop" name="test_charges_once" time="0.005"><failure message="assert 2 == 1">def test_charges_once():
        try:
&gt;           {}["cached"]
E           KeyError: 'cached'

test_shop.py:4: KeyError

During handling of the above exception, another exception occurred:

    def test_charges_once():
        try:
            {}["cached"]
        except KeyError:
&gt;           assert 2 == 1
E           assert 2 == 1

test_shop.py:6: AssertionError</failure></testcase></testsuite></testsuites>
<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="rspec" tests="2" skipped="0" failures="1" errors="0" time="0.037871" timestamp="2026-12-31T12:56:15+00:00">
<properties>
</properties>
<testcase classname="shop_spec" name="shop lists" file="./shop_spec.rb" time="0.000227"></testcase>
<testcase classname="shop_spec" name="shop charges once" file="./shop_spec.rb" time="0.033673"><failure message="
expected: 1
     got: 2

(compared using ==)
" type="RSpec::Expectations::ExpectationNotMetError">Failure/Error: it(&quot;charges once&quot;) { expect(2).to eq(1) }

  expected: 1
       got: 2

  (compared using ==)
./shop_spec.rb:3:in `block (2 levels) in &lt;top (required)&gt;&apos;</failure></testcase>
</testsuite>

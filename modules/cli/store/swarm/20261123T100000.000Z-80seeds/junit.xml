<?xml version="1.0" encoding="UTF-8"?>
<testsuites>
  <testsuite name="swarm a" tests="80" failures="0" errors="0" skipped="80" time="0">
    <testcase classname="swarm.a" name="seed 1" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 3" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 4" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 5" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 6" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 7" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 8" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 9" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 10" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 11" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 12" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 13" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 14" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 15" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 16" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 17" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 18" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 19" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 20" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 21" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 22" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 23" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 24" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 25" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 26" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 27" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 28" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 29" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 30" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 31" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 32" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 33" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 34" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 35" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 36" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 37" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 38" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 39" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 40" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 41" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 42" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 43" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 44" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 45" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 46" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 47" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 48" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 49" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 50" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 51" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 52" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 53" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 54" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 55" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 56" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 57" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 58" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 59" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 60" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 61" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 62" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 63" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 64" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 65" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 66" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 67" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 68" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 69" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 70" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 71" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 72" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 73" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 74" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 75" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 76" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 77" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 78" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 79" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 80" time="0">
      <skipped message="vacuous"/>
    </testcase>
  </testsuite>
  <testsuite name="swarm floors" tests="1" failures="1" errors="0" skipped="0" time="0">
    <testcase classname="swarm.floors" name="runs" time="0">
      <failure type="biplane.Swarm" message="runs: none passed, and none failed">runs: none passed, and none failed</failure>
    </testcase>
  </testsuite>
</testsuites>

"""cpython.py "MODULE..." [TEST...]: runs modules of CPython's tests, or some tests of them, and names each test that passes."""
import sys
import unittest

from test import support


class Result(unittest.TextTestResult):
    def addSuccess(self, test):
        print("\npassed:", test.id(), flush=True)


support.use_resources = []  # no network, no huge files
support.verbose = 0
names = sys.argv[2:] or ["test.test_" + module for module in sys.argv[1].split()]
unittest.TextTestRunner(resultclass=Result, verbosity=0).run(unittest.defaultTestLoader.loadTestsFromNames(names))

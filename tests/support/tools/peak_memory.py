#!/usr/bin/env python3
"""peak_memory.py COMMAND... : prints its largest resident size in KiB, instead of its output. Has its exit code."""

import resource
import subprocess
import sys

status = subprocess.call(sys.argv[1:], stdout=subprocess.DEVNULL)
print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss)
sys.exit(status)

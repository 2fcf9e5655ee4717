"""next_round.py JOURNAL : waits until a round of app.py that begins after now has come back."""

import pathlib
import sys
import time

now = time.time()
while not any(float(began) > now for began in pathlib.Path(sys.argv[1]).read_text().split()):
    time.sleep(0.2)

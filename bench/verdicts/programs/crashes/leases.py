"""Renews a lease in a thread. A pause lets it expire, which the correct program logs and handles."""

import logging
import os
import sys
import threading
import time


def renew(expires: float) -> float:
    if time.monotonic() > expires:
        raise KeyError('lease')
    return time.monotonic() + 1


def keep_lease() -> None:
    expires = time.monotonic() + 1
    while True:
        time.sleep(0.1)
        try:
            expires = renew(expires)
        except KeyError:
            if os.environ['BUG'] == 'thread-dies':
                raise
            logging.exception('the lease has expired; this is not fatal')
            expires = time.monotonic() + 1


threading.Thread(target=keep_lease, daemon=True).start()
sys.stdin.read()

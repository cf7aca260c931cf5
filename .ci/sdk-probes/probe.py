"""Usage: python probe.py ENDPOINT CLIENTS TABLE... See scenarios/validation/dynamodb/sdk-presets.test.ts."""

import contextlib
import sys
import time

import botocore.exceptions
import botocore.session

endpoint, clients, *tables = sys.argv[1:]
print(botocore.__version__)

backoffs = []
time.sleep = lambda seconds: backoffs.append(round(seconds * 1000, 3))

session = botocore.session.get_session()
for _ in range(int(clients)):
    db = session.create_client("dynamodb", endpoint_url=endpoint)
    for table in tables:
        backoffs.clear()
        with contextlib.suppress(botocore.exceptions.ClientError):
            db.get_item(TableName=table, Key={"id": {"S": "a"}})
        print(backoffs)

import pytest

import accounts


@pytest.fixture(scope="session", autouse=True)
def create_table():
    accounts.table.meta.client.create_table(
        TableName="accounts",
        AttributeDefinitions=[{"AttributeName": "id", "AttributeType": "S"}],
        KeySchema=[{"AttributeName": "id", "KeyType": "HASH"}],
        BillingMode="PAY_PER_REQUEST",
    )


def test_buggy_deposit():
    accounts.deposit("alice", 10)
    assert accounts.get_balance("alice") == 10


def test_fixed_deposit():
    accounts.deposit_once("bob", 10, payment="p-1")
    assert accounts.get_balance("bob") == 10

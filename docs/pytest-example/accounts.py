"""Two ways to deposit money. Neither knows about Quorate."""

import os

import boto3

# boto3 1.28 and later read this variable without being told to.
table = boto3.resource("dynamodb", endpoint_url=os.environ["AWS_ENDPOINT_URL"]).Table("accounts")


def deposit(account, amount):
    """Has a bug: if the response is lost, boto3 retries and the amount is added twice."""
    table.update_item(
        Key={"id": account},
        UpdateExpression="ADD balance :amount",
        ExpressionAttributeValues={":amount": amount},
    )


def deposit_once(account, amount, payment):
    """Records the ID of the payment in the same write, so that a retry has no effect."""
    try:
        table.update_item(
            Key={"id": account},
            UpdateExpression="ADD balance :amount, payments :ids",
            ConditionExpression="NOT contains(payments, :id)",
            ExpressionAttributeValues={":amount": amount, ":ids": {payment}, ":id": payment},
        )
    except table.meta.client.exceptions.ConditionalCheckFailedException:
        pass


def get_balance(account):
    return table.get_item(Key={"id": account}, ConsistentRead=True)["Item"]["balance"]

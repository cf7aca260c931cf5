AWSTemplateFormatVersion: "2010-09-09"
Resources:
  Orders:
    Type: AWS::DynamoDB::Table
    Properties:
      TableName: orders
      AttributeDefinitions:
        - { AttributeName: customer, AttributeType: S }
        - { AttributeName: order, AttributeType: N }
        - { AttributeName: state, AttributeType: S }
      KeySchema:
        - { AttributeName: customer, KeyType: HASH }
        - { AttributeName: order, KeyType: RANGE }
      BillingMode: PROVISIONED
      ProvisionedThroughput: { ReadCapacityUnits: 100, WriteCapacityUnits: 50 }
      GlobalSecondaryIndexes:
        - IndexName: by-state
          KeySchema: [{ AttributeName: state, KeyType: HASH }]
          Projection: { ProjectionType: ALL }
          ProvisionedThroughput: { ReadCapacityUnits: 100, WriteCapacityUnits: 50 }

  # The table has 1,000 WCU, but its GSI has only 1.
  Reports:
    Type: AWS::DynamoDB::Table
    Properties:
      TableName: reports
      AttributeDefinitions:
        - { AttributeName: id, AttributeType: S }
        - { AttributeName: author, AttributeType: S }
      KeySchema: [{ AttributeName: id, KeyType: HASH }]
      BillingMode: PROVISIONED
      ProvisionedThroughput: { ReadCapacityUnits: 1000, WriteCapacityUnits: 1000 }
      GlobalSecondaryIndexes:
        - IndexName: by-author
          KeySchema: [{ AttributeName: author, KeyType: HASH }]
          Projection: { ProjectionType: ALL }
          ProvisionedThroughput: { ReadCapacityUnits: 1, WriteCapacityUnits: 1 }

  # Outgoing messages, indexed by state.
  Outbox:
    Type: AWS::DynamoDB::Table
    Properties:
      TableName: outbox
      AttributeDefinitions:
        - { AttributeName: id, AttributeType: S }
        - { AttributeName: state, AttributeType: S }
      KeySchema: [{ AttributeName: id, KeyType: HASH }]
      BillingMode: PAY_PER_REQUEST
      GlobalSecondaryIndexes:
        - IndexName: by-state
          KeySchema: [{ AttributeName: state, KeyType: HASH }]
          Projection: { ProjectionType: KEYS_ONLY }

  # The same table with a sharded GSI: the partition key combines state and shard.
  SpreadOutbox:
    Type: AWS::DynamoDB::Table
    Properties:
      TableName: outbox
      AttributeDefinitions:
        - { AttributeName: id, AttributeType: S }
        - { AttributeName: state, AttributeType: S }
        - { AttributeName: shard, AttributeType: S }
      KeySchema: [{ AttributeName: id, KeyType: HASH }]
      BillingMode: PAY_PER_REQUEST
      GlobalSecondaryIndexes:
        - IndexName: by-state
          KeySchema:
            - { AttributeName: state, KeyType: HASH }
            - { AttributeName: shard, KeyType: HASH }
          Projection: { ProjectionType: KEYS_ONLY }

  Documents:
    Type: AWS::DynamoDB::Table
    Properties:
      TableName: documents
      AttributeDefinitions:
        - { AttributeName: owner, AttributeType: S }
        - { AttributeName: id, AttributeType: N }
        - { AttributeName: date, AttributeType: S }
      KeySchema:
        - { AttributeName: owner, KeyType: HASH }
        - { AttributeName: id, KeyType: RANGE }
      BillingMode: PAY_PER_REQUEST
      LocalSecondaryIndexes:
        - IndexName: by-date
          KeySchema:
            - { AttributeName: owner, KeyType: HASH }
            - { AttributeName: date, KeyType: RANGE }
          Projection: { ProjectionType: ALL }

  Sessions:
    Type: AWS::DynamoDB::Table
    Properties:
      TableName: sessions
      AttributeDefinitions: [{ AttributeName: id, AttributeType: S }]
      KeySchema: [{ AttributeName: id, KeyType: HASH }]
      BillingMode: PAY_PER_REQUEST
      TimeToLiveSpecification: { AttributeName: until, Enabled: true }
      StreamSpecification: { StreamViewType: NEW_AND_OLD_IMAGES }

  Carts:
    Type: AWS::DynamoDB::GlobalTable
    Properties:
      TableName: carts
      AttributeDefinitions: [{ AttributeName: customer, AttributeType: S }]
      KeySchema: [{ AttributeName: customer, KeyType: HASH }]
      BillingMode: PAY_PER_REQUEST
      StreamSpecification: { StreamViewType: NEW_AND_OLD_IMAGES }
      Replicas:
        - Region: eu-west-1
        - Region: us-east-1

question: Does a query of the email index find a member who has just signed up?
systems: [dynamodb]
table:
  partitionKey: id
  indexes: [{ name: by-email, partitionKey: email }]
workload:
  rate: 50/s
  requests: put-if-absent
  keys: 1G
  items: 0
  index: by-email
  readBack: { after: 10ms }
duration: 10s
metrics: [indexQueriesMissingItems]

name: checks
on: [push, pull_request]
permissions:
  contents: read

jobs:
  static:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      - run: npm ci
      - run: npm run check:style
      - run: npm run check:types
      - run: npm run check:imports
      - run: npm run check:dead

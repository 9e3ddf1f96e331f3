name: CI
on: [push, pull_request]
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: npm ci
      - run: npx muster fmt --check
      - run: npx muster gen --check
      - run: npm test
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: reports
          path: reports/

node_modules/
dist/
reports/
.muster/

packages:
  - "packages/*"
  - "apps/*"
  - "tools/*"
  - "bench/*"
allowBuilds:
  esbuild: false
  msgpackr-extract: false
  yarn: false
savePrefix: ""

packages:
  - "packages/*"
  - "apps/*"
  - "tools/*"
  - "bench/*"
allowBuilds:
  "@parcel/watcher": false
  esbuild: false
  msgpackr-extract: false
  yarn: false
savePrefix: ""

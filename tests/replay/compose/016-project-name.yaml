name: My Cluster
services:
  web: {image: nginx}

apiVersion: v2
name: tabs
version: 0.1.0

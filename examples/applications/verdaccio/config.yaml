storage: ./storage
auth:
  htpasswd:
    file: ./htpasswd
uplinks: {}
web:
  gravatar: false
packages:
  '**':
    access: $all
    publish: $authenticated
middlewares:
  audit:
    enabled: false
log: { type: stdout, format: pretty, level: http }
# The default tokens cost one bcrypt comparison for each request.
security:
  api:
    jwt:
      sign: { expiresIn: 29d }

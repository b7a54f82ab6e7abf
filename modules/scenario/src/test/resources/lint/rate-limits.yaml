scenario: limits that are refused
clusters:
  a: { settings: { kv.tenant_rate_limiter.rate_limit: -5 } }
  b: { enforce_capabilities: true, settings: { kv.tenant_rate_limiter.rate_limit: 0.05 } }
horizon: 3s

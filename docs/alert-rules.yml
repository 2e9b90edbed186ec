# Prometheus alert rules for workers and NestJS handlers. See monitoring.md#handling-an-incident when one fires.
groups:
  - name: pulsewire
    rules:
      # The `unless` lines catch a dead letter that a new process stores before its first scrape.
      - alert: PulsewireDeadLetters
        expr: |
          sum by (job, topic, subscription) (
            increase(pulsar_worker_messages_dead_lettered_total[10m]) > 0
            or (pulsar_worker_messages_dead_lettered_total
              unless last_over_time(pulsar_worker_messages_dead_lettered_total[1h] offset 10m))
            or increase(pulsar_nestjs_messages_dead_lettered_total[10m]) > 0
            or (pulsar_nestjs_messages_dead_lettered_total
              unless last_over_time(pulsar_nestjs_messages_dead_lettered_total[1h] offset 10m))
          ) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.subscription }} on {{ $labels.topic }} has new dead letters"

      - alert: PulsewireHandlerFailing
        expr: |
          sum by (job, topic, subscription, handler) (
            rate(pulsar_worker_handler_failures_total[5m])
            or rate(pulsar_nestjs_handler_failures_total[5m])
          ) / sum by (job, topic, subscription, handler) (
            rate(pulsar_worker_handler_duration_seconds_count[5m])
            or rate(pulsar_nestjs_handler_duration_seconds_count[5m])
          ) > 0.1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.subscription }} on {{ $labels.topic }} fails more than 10% of its handler calls"

      - alert: PulsewireOnlyRetrying
        expr: |
          sum by (job, topic, subscription) (
            increase(pulsar_worker_messages_retried_total[5m])
            or increase(pulsar_nestjs_messages_retried_total[5m])
          ) > 0 unless sum by (job, topic, subscription) (
            increase(pulsar_worker_messages_handled_total[5m])
            or increase(pulsar_nestjs_messages_handled_total[5m])
          ) > 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.subscription }} on {{ $labels.topic }} retries messages but handles none"

      # Fires after 10 to 15 minutes in which no call ends. Raise `for` if your jobs take longer.
      - alert: PulsewireHandlerStuck
        expr: |
          (pulsar_worker_handler_calls_active > 0 and increase(pulsar_worker_handler_duration_seconds_count[5m]) == 0)
          or (pulsar_nestjs_handler_calls_active > 0 and increase(pulsar_nestjs_handler_duration_seconds_count[5m]) == 0)
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.subscription }} on {{ $labels.topic }} has handler calls that do not end"

      # A probe makes the breaker half open, which must not restart the wait.
      - alert: PulsewireCircuitOpen
        expr: |
          sum by (job, topic, subscription) (
            pulsar_worker_circuit_breaker_state{state!="closed"}
            or pulsar_nestjs_circuit_breaker_state{state!="closed"}
          ) > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.subscription }} on {{ $labels.topic }} has an open circuit breaker"

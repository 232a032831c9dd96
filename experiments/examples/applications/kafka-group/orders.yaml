name: orders
protocol: server
options:
  variables: {commit: before}
  jars: ['org.apache.kafka:kafka-clients:4.1.1', target/classes]
  kinds:
    kafka: {include: kafka, nodes: 1}
    producer:
      mainClass: org.example.orders.Producer
      arguments: ['${kafka.address}']
    consumer:
      nodes: 2
      mainClass: org.example.orders.Consumer
      arguments: ['${kafka.address}', '${commit}']
      # The consumer has no calls of Lockstep's API. Its log line becomes the event.
      log:
        events: {received: 'processed order (?<id>\d+)'}
checks:
  delivery: {within: 75s}
faultModel:
  nodes: [producer, consumer]
  exits: [{nodes: [producer], status: 0}]
duration: 60s

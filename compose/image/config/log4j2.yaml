# Kafka 4. As in its release, controller and state changes are in files only, which are rolled every hour.
Configuration:
  Properties:
    Property:
      - {name: line, value: "[%d] %p %m (%c)%n"}
      - {name: folder, value: "${sys:kafka.logs.dir}"}
  Appenders:
    Console: {name: STDOUT, PatternLayout: {pattern: "${line}"}}
    RollingFile:
      - name: ServerFile
        fileName: "${folder}/server.log"
        filePattern: "${folder}/server.log.%d{yyyy-MM-dd-HH}"
        PatternLayout: {pattern: "${line}"}
        TimeBasedTriggeringPolicy: {interval: 1}
      - name: ControllerFile
        fileName: "${folder}/controller.log"
        filePattern: "${folder}/controller.log.%d{yyyy-MM-dd-HH}"
        PatternLayout: {pattern: "${line}"}
        TimeBasedTriggeringPolicy: {interval: 1}
      - name: StateChangeFile
        fileName: "${folder}/state-change.log"
        filePattern: "${folder}/state-change.log.%d{yyyy-MM-dd-HH}"
        PatternLayout: {pattern: "${line}"}
        TimeBasedTriggeringPolicy: {interval: 1}
  Loggers:
    Root: {level: INFO, AppenderRef: [{ref: STDOUT}, {ref: ServerFile}]}
    Logger:
      - {name: kafka, level: INFO}
      - {name: org.apache.kafka, level: INFO}
      - {name: kafka.request.logger, level: WARN}
      - {name: org.apache.kafka.controller, level: INFO, additivity: false, AppenderRef: {ref: ControllerFile}}
      - {name: state.change.logger, level: INFO, additivity: false, AppenderRef: {ref: StateChangeFile}}

/** Log4j configuration for all JVMs: one line per event on stdout. */
export const loggingXml = `<Configuration status="warn">
  <Appenders>
    <Console name="console"><PatternLayout pattern="%d{HH:mm:ss.SSS} %-5p %c{1} - %m%n"/></Console>
  </Appenders>
  <Loggers><Root level="info"><AppenderRef ref="console"/></Root></Loggers>
</Configuration>
`;

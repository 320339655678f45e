FROM maven:3.10-eclipse-temurin-25
WORKDIR /app
COPY . .
RUN mvn compile dependency:copy-dependencies
# With these flags the JVM warms up sooner, and leaves no file in /tmp when it is killed.
CMD ["java", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-cp", "target/classes:target/dependency/*", "Server"]

<?xml version="1.0" encoding="UTF-8"?>
<!-- The libraries, which ../../libraries.sh copies. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
	<modelVersion>4.0.0</modelVersion>
	<groupId>io.kchaos</groupId>
	<artifactId>test-careful</artifactId>
	<version>1</version>
	<dependencies>
		<!-- First, so that its slf4j-api wins over the older one of kafka-clients. -->
		<dependency>
			<groupId>org.slf4j</groupId>
			<artifactId>slf4j-simple</artifactId>
			<version>2.0.20</version>
		</dependency>
		<dependency>
			<groupId>org.apache.kafka</groupId>
			<artifactId>kafka-clients</artifactId>
			<version>4.4.0</version>
		</dependency>
		<dependency>
			<groupId>org.postgresql</groupId>
			<artifactId>postgresql</artifactId>
			<version>42.7.15</version>
		</dependency>
		<dependency>
			<groupId>tools.jackson.core</groupId>
			<artifactId>jackson-databind</artifactId>
			<version>3.3.1</version>
		</dependency>
	</dependencies>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<!-- What a broker needs at run time; build.sh copies it with Maven and checks it against SHA256SUMS.
     build.sh says which kafka.version. Kafka's own package leaves the log binding to its distribution,
     hence the profiles, with the library that each release has. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
	<modelVersion>4.0.0</modelVersion>
	<groupId>io.kchaos</groupId>
	<artifactId>kafka-image</artifactId>
	<version>1</version>
	<packaging>pom</packaging>
	<properties>
		<log4j.version>2.25.3</log4j.version>
	</properties>
	<dependencies>
		<dependency>
			<groupId>org.apache.kafka</groupId>
			<artifactId>kafka_2.13</artifactId>
			<version>${kafka.version}</version>
		</dependency>
		<dependency>
			<groupId>org.apache.kafka</groupId>
			<artifactId>kafka-tools</artifactId>
			<version>${kafka.version}</version>
		</dependency>
	</dependencies>
	<profiles>
		<profile>
			<id>kafka3</id>
			<dependencies>
				<dependency>
					<groupId>org.slf4j</groupId>
					<artifactId>slf4j-reload4j</artifactId>
					<version>1.7.36</version>
				</dependency>
			</dependencies>
		</profile>
		<profile>
			<id>kafka4</id>
			<dependencies>
				<dependency>
					<groupId>org.apache.logging.log4j</groupId>
					<artifactId>log4j-slf4j-impl</artifactId>
					<version>${log4j.version}</version>
				</dependency>
				<dependency>
					<groupId>org.apache.logging.log4j</groupId>
					<artifactId>log4j-core</artifactId>
					<version>${log4j.version}</version>
				</dependency>
			</dependencies>
		</profile>
	</profiles>
</project>

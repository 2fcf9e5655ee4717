// Subscribes to a topic that is not there yet, which ends KafkaJS on KRaft. It starts when the orders flow.
const { Kafka } = require("kafkajs");

async function main() {
  const kafka = new Kafka({ brokers: ["kafka:9092"], retry: { retries: 100, maxRetryTime: 1000 } });
  const admin = kafka.admin();
  while (!(await admin.listTopics().catch(() => [])).includes("orders")) await new Promise((go) => setTimeout(go, 500));
  await new Promise((go) => setTimeout(go, 6000));
  const consumer = kafka.consumer({ groupId: "reader" });
  await consumer.connect();
  await consumer.subscribe({ topics: ["orders", "replies"], fromBeginning: true });
  await consumer.run({ eachMessage: async () => {} });
}

main();

/* mock_requests.h - counts the requests that a mock cluster gets, for the tests of load/. */
#ifndef TESTS_UNIT_LOAD_MOCK_REQUESTS_H
#define TESTS_UNIT_LOAD_MOCK_REQUESTS_H

#include "await.h"
#include "mock_cluster.h"

/* Of this kind, since rd_kafka_mock_start_request_tracking(). */
static inline size_t mock_requests(const struct mock *m, int16_t api)
{
	size_t len = 0, n = 0;
	rd_kafka_mock_request_t **all = rd_kafka_mock_get_requests(m->cluster, &len);

	for (size_t i = 0; i < len; i++)
		n += rd_kafka_mock_request_api_key(all[i]) == api;
	rd_kafka_mock_request_destroy_array(all, len);
	return n;
}

/* The brokers refuse all records from now on. */
static inline void mock_refuse_records(struct mock *m)
{
	mock_errors(m, MOCK_PRODUCE, 1000, RD_KAFKA_RESP_ERR_NOT_ENOUGH_REPLICAS);
	rd_kafka_mock_start_request_tracking(m->cluster);
}

/*
 * After some refusals, takes the leaders of "t" away, so that the client sends nothing more. Else
 * a record could expire while it is in flight, and would rightly be unknown.
 */
static inline void mock_end_retries(struct mock *m)
{
	AWAIT(mock_requests(m, MOCK_PRODUCE) >= 4);
	for (int p = 0; p < 2; p++)
		rd_kafka_mock_partition_set_leader(m->cluster, "t", p, -1);
}

#endif

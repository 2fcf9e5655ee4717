/* storage.c - what each log directory, and the temporary one, lies on. */
#include "base/file.h"
#include "base/str.h"
#include "compose/nodes/container_habits.h"
#include "compose/nodes/log_dir_settings.h"
#include "compose/service_files.h"
#include "model/kafka/image_maker.h"
#include "model/plan/action.h"
#include "runner/review/reviewer.h"

/* Adds none if the files do not show them. */
static void node_list_log_dirs(const struct kafka_node *n, struct text_list *out)
{
	const struct image_maker *maker = image_maker_of(n->service->spec.image);
	SCOPED(log_dirs_release) struct log_dirs dirs = {};
	bool has_variables = log_dirs_of_service(n->service, &dirs);

	if (n->service->spec.volumes_from.len)
		return;
	log_dirs_all(&dirs, out);
	if (!dirs.logs.len && maker && has_variables &&
	    !service_has_command(n->service) &&
	    !settings_find(&n->settings, "log.dirs") &&
	    !settings_find(&n->settings, "log.dir"))
		text_list_add_once(out, maker->log_dir);
}

static const struct mount_map *node_mount_of(const struct kafka_node *n, const char *dir)
{
	return mounts_find(n->service->spec.mounts, n->service->spec.n_mounts, dir);
}

static bool item_names_target(const struct ynode *item, const char *target)
{
	const struct ynode *long_form = ynode_get(item, "target");
	SCOPED(text_free)
	char *fields = xasprintf(":%s:", long_form ? long_form->text : item->text);
	SCOPED(text_free) char *field = xasprintf(":%s:", target);

	return strstr(fields, field);
}

static const struct ynode *node_mount_place(const struct kafka_node *n,
					    const struct mount_map *m)
{
	static const char *const keys[] = {"volumes", "tmpfs"};

	for (size_t i = 0; i < ARRAY_LEN(keys); i++) {
		const struct ynode *list = ynode_get(n->service->map, keys[i]);

		if (list && ynode_is_scalar(list) && item_names_target(list, m->target))
			return list;
		yaml_foreach (e, ynode_is_list(list) ? list : nullptr)
			if (item_names_target(e->value, m->target))
				return e->value;
	}
	return n->service->at;
}

static struct draft_finding storage_draft(const struct kafka_node *n,
					  const struct mount_map *m,
					  enum review_rule rule)
{
	return (struct draft_finding){.rule = rule,
				      .level = rule == REVIEW_UNUSABLE_DATA ? LEVEL_FATAL
									    : LEVEL_RISK,
				      .at = node_mount_place(n, m)};
}

/* ---- a directory on a mount ---- */

/* The directory as the host has it: "volume/folder". nullptr: no other container can have it. Caller frees. */
static char *node_dir_on_host(const struct kafka_node *n, const char *dir)
{
	const struct mount_map *m = node_mount_of(n, dir);

	if (!m || !m->source)
		return nullptr;

	SCOPED(text_free) char *root = path_join(m->source, m->subpath ? m->subpath : "");
	SCOPED(text_free) char *trimmed = path_trimmed(root);

	return xasprintf("%s%s", trimmed, path_below(dir, m->target));
}

static const struct kafka_node *storage_find_sharer(const struct reviewer *r,
						    const struct kafka_node *n,
						    const char *dir,
						    const struct ynode **out_at)
{
	SCOPED(text_free) char *own = node_dir_on_host(n, dir);

	for (const struct kafka_node *other = r->set.nodes; own && other < n; other++) {
		SCOPED(text_list_release) struct text_list dirs = {};

		node_list_log_dirs(other, &dirs);
		for (size_t i = 0; i < dirs.len; i++) {
			SCOPED(text_free)
			char *its = node_dir_on_host(other, dirs.items[i]);

			if (!str_is(its, own))
				continue;
			*out_at = node_mount_place(other,
						   node_mount_of(other, dirs.items[i]));
			return other;
		}
	}
	return nullptr;
}

static void storage_check_mount(struct reviewer *r, const struct kafka_node *n,
				const char *dir, const struct mount_map *m)
{
	const char *name = n->service->name;
	const char *image_volume = settings_image_is_known(n->service)
					   ? image_volume_of(dir)
					   : nullptr;
	const struct ynode *sharer_at = nullptr;
	const struct kafka_node *sharer = storage_find_sharer(r, n, dir, &sharer_at);
	struct draft_finding draft = storage_draft(n, m, REVIEW_UNUSABLE_DATA);

	if (image_volume && !path_below(m->target, image_volume)) {
		draft = storage_draft(n, m, REVIEW_DATA_NOT_ON_VOLUME);
		draft.fix = xasprintf("mount it at %s", image_volume);
		if (m->source && !m->is_read_only)
			review_report(
				r, draft,
				"the image puts a volume of its own at %s, inside this mount, so %s is empty after 'docker compose down'",
				image_volume, name);
		else
			free(draft.fix);
	} else if (m->kind == MOUNT_TMPFS) {
		draft = storage_draft(n, m, REVIEW_DATA_IN_MEMORY);
		draft.fix = xasprintf("mount a named volume at %s", m->target);
		review_report(
			r, draft,
			"%s is a tmpfs, so a node loses its records whenever it stops",
			dir);
	} else if (m->is_read_only) {
		draft.fix = xstrdup("mount it writable");
		review_report(r, draft, "%s is read-only, so %s ends at its start", dir,
			      name);
	} else if (sharer) {
		draft.other = sharer_at == draft.at ? nullptr : sharer_at;
		draft.fix = xasprintf("give %s a volume of its own", name);
		review_report(
			r, draft,
			"%s and %s have their data in the same folder, so one of them ends at its start",
			sharer->service->name, name);
	}
}

/* ---- a directory on none ---- */

static bool mount_looks_like_data(const struct mount_map *m)
{
	if (!m->source || m->is_read_only)
		return false;
	for (size_t i = 0; i < ARRAY_LEN(image_log_dirs); i++)
		if (str_distance(m->target, image_log_dirs[i], 3) < 3)
			return true;
	return m->kind == MOUNT_VOLUME &&
	       (strstr(m->target, "data") || str_starts(path_last(m->target), "kafka") ||
		str_ends(m->target, "-logs"));
}

/* One that seems meant for the data, and holds no log directory. */
static const struct mount_map *node_find_idle_mount(const struct kafka_node *n,
						    const struct text_list *dirs)
{
	const struct container_spec *spec = &n->service->spec;

	for (const struct mount_map *m = spec->mounts;
	     m && m < spec->mounts + spec->n_mounts; m++) {
		bool is_used = false;

		for (size_t i = 0; i < dirs->len; i++)
			is_used |= node_mount_of(n, dirs->items[i]) == m;
		if (!is_used && mount_looks_like_data(m))
			return m;
	}
	return nullptr;
}

static const struct kafka_node *storage_find_peer_with_volume(const struct reviewer *r,
							      const struct kafka_node *n,
							      const char *dir)
{
	FOR_EACH_NODE (other, r) {
		const struct mount_map *m = node_mount_of(other, dir);

		if (other->roles == n->roles && m && m->source)
			return other;
	}
	return nullptr;
}

static bool action_makes_container(const struct action_plan *a)
{
	bool changes = params_text(&a->params, "image", nullptr) ||
		       params_num(&a->params, "new_address", 0);

	for (size_t i = 0; i < a->params.len; i++)
		changes |= action_config_key(&a->params.item[i]) != nullptr;
	return changes && str_ends(a->kind, "restart");
}

static void storage_check_unmounted(struct reviewer *r, const struct kafka_node *n,
				    const struct text_list *dirs, const char *dir)
{
	const struct mount_map *idle = node_find_idle_mount(n, dirs);
	const struct kafka_node *peer = storage_find_peer_with_volume(r, n, dir);
	struct draft_finding draft = {.rule = REVIEW_DATA_NOT_ON_VOLUME,
				      .at = n->service->at};

	if (idle) {
		draft.at = node_mount_place(n, idle);
		if (node_written_at(n, "log.dirs")) {
			draft.other = draft.at;
			draft.at = node_written_at(n, "log.dirs");
		}
		draft.fix = node_spell_fix(n, "log.dirs", "%s", idle->target);
		review_report(
			r, draft,
			"log.dirs is %s%s and the volume is at %s, so a node is empty after 'docker compose down'",
			dir, node_by_default(n, "log.dirs"), idle->target);
	} else if (peer) {
		draft.fix = xasprintf("mount a named volume at %s", dir);
		review_report(
			r, draft,
			"%s has no volume for its data as %s has, so it is empty after 'docker compose down'",
			n->service->name, peer->service->name);
	} else if (!node_mount_of(n, dir) && !image_volume_of(dir) &&
		   settings_image_is_known(n->service) &&
		   (r->wants_redundancy ||
		    plan_first_action(r->plan, action_makes_container))) {
		draft.at = kafka_node_place(n, "log.dirs");
		draft.fix = node_spell_fix(
			n, "log.dirs", "%s",
			image_maker_of(n->service->spec.image)->volume);
		review_report(
			r, draft,
			"log.dirs is %s%s, which is on no volume, so a node is empty whenever Compose replaces its container",
			dir, node_by_default(n, "log.dirs"));
	}
}

/* Kafka unpacks the libraries of these codecs into Java's temporary folder. Docker mounts a tmpfs with noexec. */
static void storage_check_tmp(struct reviewer *r, const struct kafka_node *n)
{
	const struct image_maker *maker = image_maker_of(n->service->spec.image);
	const struct mount_map *m = node_mount_of(n, "/tmp");

	if (!(n->roles & ROLE_BROKER) || !maker || !maker->libs || !m ||
	    m->kind != MOUNT_TMPFS || (m->options && names_has(m->options, "exec")))
		return;
	for (size_t i = 0; i < n->service->n_env; i++)
		if (strstr(n->service->env[i].value, "tmpdir") ||
		    strstr(n->service->env[i].value, "TempFolder"))
			return;
	review_report(
		r,
		(struct draft_finding){.rule = REVIEW_NOEXEC_TMP,
				       .at = node_mount_place(n, m),
				       .fix = xstrdup("write tmpfs: /tmp:exec")},
		"/tmp is mounted with noexec, so the broker refuses records that are compressed with zstd");
}

void review_storage(struct reviewer *r)
{
	FOR_EACH_NODE (n, r) {
		SCOPED(text_list_release) struct text_list dirs = {};

		storage_check_tmp(r, n);
		node_list_log_dirs(n, &dirs);
		for (size_t i = 0; i < dirs.len; i++) {
			const struct mount_map *m = node_mount_of(n, dirs.items[i]);

			if (m && (m->source || m->kind == MOUNT_TMPFS))
				storage_check_mount(r, n, dirs.items[i], m);
			else
				storage_check_unmounted(r, n, &dirs, dirs.items[i]);
		}
	}
}

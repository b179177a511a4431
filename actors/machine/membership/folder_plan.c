#include "actors/machine/membership/folder_plan.h"

static const known_machine_t *find(const known_machine_t *all, size_t len, const char *name) {
    for (size_t i = 0; i < len; i++)
        if (streq(all[i].name, name)) return &all[i];
    return NULL;
}

static const known_machine_t *file_of(const folder_view_t *v, const char *name) {
    return find(v->files, v->files_len, name);
}

static const known_machine_t *object_of(const folder_view_t *v, const char *name) {
    return find(v->objects, v->objects_len, name);
}

static bool is_master(const folder_view_t *v) {
    const known_machine_t *self = object_of(v, v->self);
    if (!self) self = file_of(v, v->self);
    return self && streq(self->role, "master");
}

static bool is_same(const known_machine_t *a, const known_machine_t *b) {
    return streq(a->role, b->role) && streq(a->address, b->address) &&
           streq(a->public_key, b->public_key) &&
           streq(or_empty(a->second_key), or_empty(b->second_key));
}

static void add(folder_plan_t *plan, folder_step_t step, const known_machine_t *machine) {
    plan->at[plan->len++] = (folder_action_t){step, machine};
}

// ---- objects ------------------------------------------------------------------------------------
static bool belongs_here(const folder_view_t *v, const known_machine_t *object) {
    if (!object->is_accepted) return false;
    if (streq(object->name, v->self)) {
        // Another key: the name belongs to another machine now.
        const known_machine_t *own = file_of(v, v->self);
        return !own || streq(own->public_key, object->public_key);
    }
    return is_master(v) || streq(object->role, "master") || streq(object->role, "witness");
}

static bool is_ahead(const folder_view_t *v, const known_machine_t *file,
                     const known_machine_t *object) {
    if (!file || is_empty(file->moved_from) || streq(file->address, object->address) ||
        !streq(file->public_key, object->public_key))
        return false;
    return streq(file->name, v->self) || streq(file->moved_from, object->address);
}

static bool must_switch(const folder_view_t *v, const known_machine_t *file,
                        const known_machine_t *object) {
    return file && streq(file->name, v->self) && object->is_accepted &&
           !is_empty(object->second_key) && streq(file->public_key, object->second_key) &&
           !streq(file->public_key, object->public_key);
}

static void write_files(const folder_view_t *v, folder_plan_t *plan) {
    for (size_t i = 0; i < v->objects_len; i++) {
        const known_machine_t *object = &v->objects[i], *file = file_of(v, object->name);
        if (must_switch(v, file, object)) add(plan, FOLDER_SWITCH, object);
        if (!belongs_here(v, object)) continue;
        if (is_ahead(v, file, object)) {
            if (streq(file->name, v->self) && is_master(v)) add(plan, FOLDER_PUBLISH, file);
        } else if (!file || !file->is_kept || !is_empty(file->moved_from) ||
                   !is_same(file, object)) {
            add(plan, FOLDER_WRITE, object);
        }
    }
}

// ---- files --------------------------------------------------------------------------------------
// Returns true if removing the file would cut this machine off from all masters.
static bool is_last_link(const folder_view_t *v, const known_machine_t *file) {
    for (const known_machine_t *other = v->files; other < v->files + v->files_len; other++)
        if (other != file && other->is_linked) return false;
    return file->is_linked && !is_master(v);
}

static void remove_files(const folder_view_t *v, folder_plan_t *plan) {
    for (size_t i = 0; i < v->files_len; i++) {
        const known_machine_t *file = &v->files[i], *object = object_of(v, file->name);
        if (streq(file->name, v->self) || (object && belongs_here(v, object))) continue;
        if (!object && file->is_kept && is_last_link(v, file)) continue;
        // The key of a deleted machine is refused at once, also if a person wrote the file.
        if (file->is_kept || (object && !object->is_accepted))
            add(plan, FOLDER_REMOVE, file);
        else if (!object)
            add(plan, FOLDER_LEAVE, file);
    }
}

// True: this master is new to the cluster.
static bool register_files(const folder_view_t *v, folder_plan_t *plan) {
    const known_machine_t *own = file_of(v, v->self);
    if (!own || own->is_kept || !streq(own->role, "master") || object_of(v, v->self)) return false;
    size_t before = plan->len;
    for (size_t i = 0; i < v->files_len; i++)
        if (&v->files[i] != own && *v->files[i].role && !object_of(v, v->files[i].name))
            add(plan, FOLDER_REGISTER, &v->files[i]);
    if (plan->len == before) add(plan, FOLDER_REGISTER, own);
    return true;
}

folder_plan_t folder_plan(arena_t *arena, const folder_view_t *v) {
    folder_plan_t plan = {
        .at = ARENA_ARRAY(arena, folder_action_t, v->objects_len + v->files_len + 1)};
    write_files(v, &plan);
    if (!register_files(v, &plan) && v->objects_len) remove_files(v, &plan);
    return plan;
}

void folder_plan_print(const folder_plan_t *plan, text_t *out) {
    static const char *const steps[] = {
        [FOLDER_WRITE] = "write",       [FOLDER_SWITCH] = "switch",   [FOLDER_REMOVE] = "remove",
        [FOLDER_REGISTER] = "register", [FOLDER_PUBLISH] = "publish", [FOLDER_LEAVE] = "leave"};
    for (size_t i = 0; i < plan->len; i++)
        text_addf(out, "%s%s %s", i ? ", " : "", steps[plan->at[i].step],
                  plan->at[i].machine->name);
}

#!/usr/bin/env python3
"""gen - Kubernetes' schemas and the codec's side table, from the fact tables.

Run by hand when the facts change; what it writes is committed, the build needs no Python:

    runtime/api/gen/gen.py FACTS

reads FACTS/k8s-{proto-fields,proto-packages,proto-removed-or-changed,field-optionality,merge-keys}.tsv,
runtime/api/gen/facts/* (the same tables for groups that FACTS lacks, and what OpenAPI tells) and
runtime/api/gen/own.tsv (our own kinds, in the same columns), writes proto/k8s/*.proto,
proto/troupe/{actors,experiments,machines}.proto and runtime/api/message/fields.inc.

The .proto files hold what protobuf needs. What it cannot say goes to the side table: Go's field
order (which is JSON's), JSON names, what is written when empty, which fields are inlined, and how
lists merge.
"""
import collections
import csv
import os
import re
import sys

RELEASE = (1, 33)       # what the API server serves; fields and messages of later ones are unknown
# Groups and messages that became stable later and are served as in this release.
LATER = {'resource/v1': (1, 35), 'storage/v1beta1': (1, 35),
         'storage/v1.VolumeAttributesClass': (1, 35),
         'storage/v1.VolumeAttributesClassList': (1, 35)}
GROUP_VERSIONS = [
    'meta/v1', 'runtime', 'resource', 'intstr', 'core/v1', 'apps/v1', 'apps/v1beta1',
    'apps/v1beta2', 'extensions/v1beta1', 'discovery/v1', 'coordination/v1', 'events/v1',
    'batch/v1', 'autoscaling/v1', 'autoscaling/v2', 'policy/v1', 'rbac/v1', 'networking/v1',
    'storage/v1', 'scheduling/v1', 'node/v1', 'authentication/v1', 'authorization/v1',
    'admissionregistration/v1', 'certificates/v1', 'policy/v1beta1', 'batch/v1beta1',
    'apiextensions/v1', 'flowcontrol/v1', 'resource/v1', 'storage/v1beta1',
]
OWN = ('actors', 'experiments', 'machines')     # io.troupe.X.v1: rows in own.tsv, files in proto/troupe
# Of the metrics server and the aggregator, which the facts leave out: own.tsv, too.
METRICS, AGGREGATOR = 'metrics/v1beta1', 'apiregistration/v1'
SCALARS = {'string', 'bytes', 'bool', 'int32', 'int64', 'double'}
ROOT = os.path.normpath(os.path.join(os.path.dirname(os.path.abspath(__file__)), '../../..'))


HERE = os.path.dirname(os.path.abspath(__file__))


def release_of(gv, message):
    return LATER.get(gv + '.' + message) or LATER.get(gv, RELEASE)


def rows_of(path):
    """The table, and behind its rows those of the table of the same name in gen/facts."""
    rows = []
    for part in (path, os.path.join(HERE, 'facts', os.path.basename(path))):
        if os.path.exists(part):
            with open(part, encoding='utf-8') as f:
                rows += csv.DictReader(f, delimiter='\t', quoting=csv.QUOTE_NONE)
    return rows


class Field:
    def __init__(self, row):
        self.name, self.number = row['field_name'], int(row['number'])
        self.type, self.label = row['type'], row['label']
        json = row['json_name']
        self.inline = json == '(inline)'
        self.json = self.name if json.startswith('(') else json


class Message:
    def __init__(self, gv, name):
        self.gv, self.name = gv, name
        self.fields = []        # in the order of the facts
        self.reserved = set()

    def key(self):
        return self.gv.replace('/', '.') + '.' + self.name


class Schema:
    """Everything that is served, as messages by 'core.v1.Pod'."""

    def __init__(self, facts):
        self.packages = {r['group_version']: r['proto_package']
                         for r in rows_of(facts + '/k8s-proto-packages.tsv')}
        self.packages.update({gv: 'io.troupe.%s.v1' % gv for gv in OWN})
        self.packages[METRICS] = 'k8s.io.metrics.pkg.apis.metrics.v1beta1'
        self.packages[AGGREGATOR] = 'k8s.io.kube_aggregator.pkg.apis.apiregistration.v1'
        self.messages = collections.OrderedDict()
        self.read(rows_of(facts + '/k8s-proto-fields.tsv'), set(GROUP_VERSIONS))
        self.read(rows_of(os.path.dirname(os.path.abspath(__file__)) + '/own.tsv'),
                  {*OWN, METRICS, AGGREGATOR})
        for r in rows_of(facts + '/k8s-proto-removed-or-changed.tsv'):
            m = self.messages.get(r['group_version'].replace('/', '.') + '.' + r['message'])
            if m and r['what'].startswith('removed'):
                m.reserved.add(int(r['number']))
        for m in self.messages.values():
            m.reserved -= {f.number for f in m.fields}

    def read(self, rows, wanted):
        for r in rows:
            if r['group_version'] not in wanted:
                continue
            m = Message(r['group_version'], r['message'])
            late = tuple(map(int, r['since'].lstrip('<=').split('.'))) > release_of(m.gv, m.name)
            known = self.messages.get(m.key())
            if not known and late:
                continue
            m = self.messages.setdefault(m.key(), m)
            if r['field_name'].startswith('('):
                continue
            if late:
                m.reserved.add(int(r['number']))
            else:
                m.fields.append(Field(r))

    def group_versions(self):
        return list(collections.OrderedDict.fromkeys(m.gv for m in self.messages.values()))


# ---- .proto files ----------------------------------------------------------------------------------
def proto_file(gv):
    return 'troupe/%s.proto' % gv if gv in OWN else 'k8s/%s.proto' % gv.replace('/', '_')


def c_package(gv):
    """core/v1 -> core, apps/v1beta1 -> apps_v1beta1: the served version has the short name."""
    group, _, version = gv.partition('/')
    return group if version in ('', 'v1') else group + '_' + version


def split_type(t):
    """'core.v1.Pod' -> ('core/v1', 'Pod'); 'intstr.IntOrString' -> ('intstr', 'IntOrString')"""
    gv, _, name = t.rpartition('.')
    return gv.replace('.', '/'), name


def proto_type(schema, t, gv, imports):
    if t in SCALARS:
        return t
    assert t in schema.messages, t
    other, name = split_type(t)
    if other != gv:
        imports.add(other)
    return '.%s.%s' % (schema.packages[other], name)


def proto_field(schema, f, gv, imports):
    if f.label == 'map':
        key, value = f.type[len('map<'):-1].split(',')
        decl = 'map<%s, %s>' % (key, proto_type(schema, value.strip(), gv, imports))
    else:
        decl = f.label + ' ' + proto_type(schema, f.type, gv, imports)
    return '  %s %s = %d;' % (decl, f.name, f.number)


def proto_text(schema, gv):
    imports, body = set(), []
    for m in schema.messages.values():
        if m.gv != gv:
            continue
        body.append('message %s {' % m.name)
        if m.reserved:
            body.append('  reserved %s;' % ', '.join(map(str, sorted(m.reserved))))
        body += [proto_field(schema, f, gv, imports) for f in m.fields]
        body += ['}', '']
    head = ['// Made by runtime/api/gen/gen.py: Kubernetes %d.%d\'s %s, number for number.'
            % (release_of(gv, '') + (gv,)) if gv not in OWN else
            '// Made by runtime/api/gen/gen.py from own.tsv: kinds of our own, as API objects.',
            'syntax = "proto2";', 'package %s;' % schema.packages[gv],
            'import "protobuf-c/protobuf-c.proto";']
    head += ['import "%s";' % proto_file(i) for i in sorted(imports)]
    head += ['option (pb_c_file).c_package = "%s";' % c_package(gv)]
    head += ['option (pb_c_file).%s;' % o for o in
             ('gen_pack_helpers = false', 'gen_init_helpers = false', 'const_strings = true')]
    return '\n'.join(head + [''] + body[:-1]) + '\n'


# ---- side table ------------------------------------------------------------------------------------
SPECIALS = {            # messages whose JSON is not field by field (facts: k8s-json-special)
    'meta.v1.Time': 'TIME', 'meta.v1.MicroTime': 'MICRO_TIME', 'meta.v1.Duration': 'DURATION',
    'meta.v1.FieldsV1': 'RAW', 'runtime.RawExtension': 'RAW', 'resource.Quantity': 'QUANTITY',
    'resource.QuantityValue': 'QUANTITY', 'intstr.IntOrString': 'INT_OR_STRING',
    'meta.v1.Verbs': 'STRINGS', 'authentication.v1.ExtraValue': 'STRINGS',
    'authorization.v1.ExtraValue': 'STRINGS', 'certificates.v1.ExtraValue': 'STRINGS',
    'apiextensions.v1.JSON': 'RAW',
    'apiextensions.v1.JSONSchemaPropsOrBool': 'SCHEMA_OR_BOOL',
    'apiextensions.v1.JSONSchemaPropsOrArray': 'SCHEMA_OR_LIST',
    'apiextensions.v1.JSONSchemaPropsOrStringArray': 'SCHEMA_OR_STRINGS',
}


class Row:
    """One field of the side table; `via` are the inlined fields that lead to it."""

    def __init__(self, field, at, flags, merge_keys, via, values, default):
        self.field, self.at, self.via = field, at, via
        self.flags, self.merge_keys, self.values, self.default = flags, merge_keys, values, default

    def keys_name(self):
        """The C array that holds the merge keys."""
        return 'KEYS_' + '_'.join(self.merge_keys) if self.merge_keys else 'NULL'


# Named string types whose constants are only the well-known ones of an open set.
OPEN_SETS = ('ConditionType', 'ResourceName', 'FinalizerName', 'AddressType', 'ConditionReason',
             'SecretType', 'StorageMedium')
LATER_CONSTANTS = {('TolerationOperator', 'Gt'), ('TolerationOperator', 'Lt')}


# Structs with one owner that stand in lists only, where the facts do not say it.
ATOMIC_TYPES = ('core.v1.EndpointAddress', 'core.v1.EndpointPort', 'core.v1.TopologySelectorTerm',
                'discovery.v1.EndpointPort', 'rbac.v1.Subject',
                'admissionregistration.v1.NamedRuleWithOperations', 'admissionregistration.v1.Variable')


class SideTable:
    def __init__(self, schema, facts):
        self.schema = schema
        self.constants = collections.defaultdict(set)   # (gv, Go type) -> values of a closed set
        self.told = {(r['group_version'], r['message']): r      # what OpenAPI 1.33 tells of each
                     for r in rows_of(facts + '/k8s-openapi.tsv')}
        self.names = {}                                 # (gv, Go constant) -> its value
        for r in rows_of(facts + '/k8s-enum-constants.tsv'):
            typed = re.fullmatch(r'(\w+)\((".*")\)', r['value'])     # PathType("Exact")
            if typed:
                r['go_type'], r['value'] = typed.groups()
            value = r['value'].strip('"')
            self.names[r['group_version'], r['constant']] = value
            is_open = r['go_type'].endswith(OPEN_SETS) and r['group_version'] != 'discovery/v1'
            closed = r['value'].startswith('"') and not is_open
            if closed and (r['go_type'], value) not in LATER_CONSTANTS:
                self.constants[r['group_version'], r['go_type']].add(value)
        self.facts = collections.OrderedDict()      # (gv, message) -> rows in Go's order
        for r in rows_of(facts + '/k8s-field-optionality.tsv'):
            self.facts.setdefault((r['group_version'], r['message']), []).append(r)
        self.merge = {(r['group_version'], r['message'], r['field']): r
                      for r in rows_of(facts + '/k8s-merge-keys.tsv')
                      if '1.33' in r['branch'] or r['group_version'] in LATER}

        self.atomic = set(ATOMIC_TYPES) | {
            f.type for m in schema.messages.values() for f in m.fields
            if '(on the type)' in self.merge.get((m.gv, m.name, f.json), {}).get('mapType_structType', '')}

    def ordered(self, m):
        """The message's fields in Go's order, each with its row of facts (None: no facts)."""
        by_number = {str(f.number): f for f in m.fields}
        done = []
        for r in self.facts.get((m.gv, m.name), []):
            f = by_number.pop(r['proto_number'], None)
            if f:
                done.append((f, r))
        return done + [(f, None) for f in m.fields if str(f.number) in by_number]

    def has_type_meta(self, m):
        known = self.facts.get((m.gv, m.name), [])
        return any(r['field'] == 'TypeMeta' for r in known) or m.key() in (
            'core.v1.List', 'actors.Actor', 'actors.ActorList', 'experiments.Experiment',
            'experiments.ExperimentList', 'machines.Machine', 'machines.MachineList',
            'metrics.v1beta1.NodeMetrics', 'metrics.v1beta1.NodeMetricsList', 'metrics.v1beta1.PodMetrics',
            'metrics.v1beta1.PodMetricsList', 'apiregistration.v1.APIService',
            'apiregistration.v1.APIServiceList')

    def flags(self, m, f, r):
        flags = set()
        # The facts have no column of 1.35; no field of a later message differs in 1.36.
        column = '1.36' if release_of(m.gv, m.name) > RELEASE else '%d.%d' % RELEASE
        emitted = r['emitted_when_empty_' + column] if r else 'no'
        if f.label == 'map':
            flags.add('MAP')
        # The epoch is a time: of times, only an absent one is unset. No nanoseconds are 0.
        is_epoch = SPECIALS.get(m.key(), '').endswith('TIME') and f.name == 'seconds'
        is_schema = SPECIALS.get(m.key(), '').startswith('SCHEMA_OR') and f.name == 'schema'
        if is_epoch or is_schema or (r and r['kind'] == 'ptr'):
            flags.add('POINTER')
        if emitted.startswith('yes'):
            flags.add('EMITTED')
        if (m.name in ('Actor', 'Experiment', 'Machine', 'APIService') and
                f.name in ('metadata', 'spec', 'status')):
            flags.add('EMITTED')
        if m.name == 'APIServiceSpec' and f.name.endswith(('Minimum', 'Priority')):
            flags.add('EMITTED')
        if m.name.endswith('List') and f.name == 'items':
            flags |= {'EMITTED', 'EMPTY_LIST'}
        if m.name.endswith('List') and f.name == 'metadata':
            flags.add('EMITTED')
        if self.is_required(m, f, r):
            flags.add('REQUIRED')
        merge = self.merge.get((m.gv, m.name, f.json))
        strategy = merge['patchStrategy'].split(',') if merge else []
        if 'merge' in strategy:
            flags.add('MERGE')
        if 'retainKeys' in strategy:
            flags.add('RETAIN_KEYS')
        if 'replace' in strategy:
            flags.add('REPLACE')
        if self.is_atomic(f, merge):
            flags.add('ATOMIC')
        if merge and merge['listType']:
            flags.add('LIST_TOLD')
        if merge and merge['mapType_structType'] not in ('', 'structType=atomic (on the type)'):
            flags.add('MAP_TOLD')
        told = self.told_of(m)
        if told and f.json in told['enumerations'].split(','):
            flags.add('ENUM_TOLD')
        has_keys = 'merge' in strategy or (merge and merge['listType'] == 'map')
        return flags, self.merge_keys(merge) if has_keys else ()

    def told_of(self, m):
        """Inlined messages have no schema of their own."""
        return self.told.get((m.gv, m.name.replace('EphemeralContainerCommon', 'EphemeralContainer')))

    def is_required(self, m, f, r):
        """As OpenAPI tells it; a rule says it of messages that the facts lack."""
        told = self.told_of(m)
        if told:
            return f.json in told['required'].split(',')
        return r and (r['marked_required'] == 'yes' or
                      (r['json_omitempty'] == 'no' and r['marked_optional'] == 'no' and r['kind'] != 'ptr'))

    @staticmethod
    def is_atomic(f, merge):
        """Server-side apply gives the whole value to one manager; lists by default."""
        if f.label == 'repeated':
            return not merge or merge['listType'] not in ('map', 'set')
        first = merge['mapType_structType'].split(',')[0] if merge else ''
        return first.partition('=')[2].startswith('atomic')

    @staticmethod
    def merge_keys(merge):
        """Of a list that merges: the key of strategic merge, then what server-side apply adds."""
        first, keys = merge['patchMergeKey'], merge['listMapKeys'].split(',')
        return tuple(k for k in [first] + [k for k in keys if k != first] if k)

    def values(self, m, f, r):
        """The values that an enumeration takes, as one text."""
        go_type = r['go_type'].lstrip('*[]') if r and r['kind'] in ('prim', 'ptr', 'slice') else ''
        if go_type in ('', 'string'):
            return ''
        gv = 'core/v1' if go_type.startswith(('v1.', 'corev1.', 'apiv1.')) else m.gv
        values = self.constants.get((gv, go_type.rpartition('.')[2]), ())
        if 'ENUM_TOLD' not in self.flags(m, f, r)[0]:
            values = [v for v in values if v]       # the unset one is no choice
        return ', '.join(sorted(v or '""' for v in values)) if len(values) > 1 else ''

    def default(self, m, r):
        """A default that the type names, as JSON."""
        markers = [x.strip() for x in r['validation_or_default_marker'].split(';')] if r else []
        value = next((x[len('default='):] for x in markers if x.startswith('default=')), '')
        if value.startswith('ref('):
            value = '"%s"' % self.names[m.gv, value[len('ref('):-1]]
        return value

    def rows(self, m, via=()):
        numbers = sorted(f.number for f in m.fields)
        out = []
        for f, r in self.ordered(m):
            at = numbers.index(f.number)
            if f.inline:
                out += self.rows(self.schema.messages[f.type], via + (at,))
            else:
                flags, keys = self.flags(m, f, r)
                out.append(Row(f, at, flags, keys, via, self.values(m, f, r), self.default(m, r)))
        return out


def c_descriptor(m):
    """The name protoc-c gives to a message's descriptor."""
    lower, was_upper = '', True
    for c in m.name:
        lower += '_' + c.lower() if c.isupper() and not was_upper else c.lower()
        was_upper = c.isupper()
    return '%s__%s__descriptor' % (c_package(m.gv), lower)


def side_text(schema, facts):
    table = SideTable(schema, facts)
    messages = sorted(schema.messages.values(),
                      key=lambda m: schema.packages[m.gv] + '.' + m.name)
    index = {m.key(): i for i, m in enumerate(messages)}
    fields, order, types, enums, defaults, keys = [], [], [], [], [], {}
    for m in messages:
        rows = table.rows(m)
        assert len(m.fields) <= 64
        pointers = sum(1 << r.at for r in rows if not r.via and 'POINTER' in r.flags)
        types.append('    {&%s, %d, %d, %s, %s, SPECIAL_%s, 0x%x},' % (
            c_descriptor(m), len(fields), len(rows), 'true' if table.has_type_meta(m) else 'false',
            'true' if m.key() in table.atomic else 'false', SPECIALS.get(m.key(), 'NONE'), pointers))
        order.append('    ' + ' '.join('%d,' % i for i in sorted(
            range(len(rows)), key=lambda i: rows[i].field.json)) + '   // ' + m.key())
        for r in rows:
            assert len(r.via) <= 2 and r.at < 256
            t = r.field.type[len('map<'):-1].split(',')[1] if r.field.label == 'map' else r.field.type
            via = [v + 1 for v in r.via] + [0, 0]
            if r.values:
                enums.append('    {%d, "%s"},   // %s.%s' % (
                    len(fields), r.values.replace('"', '\\"'), m.key(), r.field.json))
            if r.default:
                defaults.append('    {%d, "%s"},   // %s.%s' % (
                    len(fields), r.default.replace('"', '\\"'), m.key(), r.field.json))
            fields.append('    F("%s", %d, %d, %d, %s, %d, %s),' % (
                r.field.json, r.at, via[0], via[1],
                ' | '.join('API_' + f for f in sorted(r.flags)) or '0',
                -1 if t in SCALARS else index[t],
                r.keys_name()))
            if r.merge_keys:
                keys[r.keys_name()] = r.merge_keys
    head = ['// Made by runtime/api/gen/gen.py; see fields.h for what the columns mean.']
    head += ['#include "%s.pb-c.h"' % proto_file(gv)[:-len('.proto')] for gv in schema.group_versions()]
    return '\n'.join(
        head + ['', '// clang-format off', '// Merge keys of lists.'] +
        ['static const char *const %s[] = {%s, NULL};' % (name, ', '.join('"%s"' % k for k in keys[name]))
         for name in sorted(keys)] + ['', 'static const api_field_t API_FIELDS[] = {'] + fields + ['};', '',
                '// Per type: its fields by JSON name.',
                'static const uint8_t API_SORTED[] = {'] + [o for o in order if o.strip()[0] != '/'] +
        ['};', '', '// Enumerations, by the index of their field.',
         'static const api_words_t API_ENUMS[] = {'] + enums +
        ['};', '', '// Defaults that the types name, the same.',
         'static const api_words_t API_DEFAULTS[] = {'] + defaults +
        ['};', '', '// By full protobuf name.', 'static const api_type_t API_TYPES[] = {'] + types +
        ['};', '// clang-format on']) + '\n'


def write(path, text):
    path = os.path.join(ROOT, path)
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with open(path, 'w', encoding='utf-8') as f:
        f.write(text)


def main():
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    schema = Schema(sys.argv[1])
    for gv in schema.group_versions():
        write('proto/' + proto_file(gv), proto_text(schema, gv))
    write('runtime/api/message/fields.inc', side_text(schema, sys.argv[1]))


main()

# kchaos - see `make help`. Needs GNU make, a C23 compiler (compose/host/compiler.sh) and pkg-config.

MODE    ?= release
PREFIX  ?= /usr/local
DESTDIR ?=
VERSION := 0.2.0
PKGS    := libcurl jansson yaml-0.1 openssl libpcap zlib libzstd liblz4
BUILD   := build/$(MODE)$(if $(PORTABLE),-portable)
# PORTABLE=1 links another os_*.c with the same objects.
OBJECTS := $(BUILD:%-portable=%)
Q       := $(if $(V),,@)
JOBS    := $(shell getconf _NPROCESSORS_ONLN)
SYSTEM  := $(shell uname -s)
# With these settings of glibc's malloc, gcc takes a seventh less time, and clang's analyzer a quarter.
MALLOC  := GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.tcache_count=1000
PKG_CONFIG := compose/host/pkg-config.sh
COMPILER   := compose/host/compiler.sh
llvm        = $(shell $(COMPILER) --llvm $(1))

# Without CC, the first compiler that is new enough. `install` begins with that of the build, because sudo has another PATH.
ifneq ($(filter default undefined,$(origin CC)),)
BUILT_BY := $(if $(filter install,$(MAKECMDGOALS)),$(shell cat $(OBJECTS)/compiler 2>/dev/null))
CC      := $(or $(shell $(COMPILER) --find '$(BUILT_BY)' 2>/dev/null),cc)
endif

# What Linux has on top of POSIX stays in os_linux.c; elsewhere, and by PORTABLE=1 on Linux, too, kchaos is built without.
OS      := $(if $(PORTABLE),portable,$(if $(filter Linux,$(SYSTEM)),linux,portable))
OTHEROS := $(if $(filter linux,$(OS)),portable,linux)

STD     := -std=c23 -D_XOPEN_SOURCE=700 -D_DEFAULT_SOURCE -D_DARWIN_C_SOURCE -Isrc -DKCHAOS_VERSION='"$(VERSION)"' -DKCHAOS_DATADIR='"$(PREFIX)/share/kchaos"'
WARN    := -Wall -Wextra -Wpedantic -Wshadow -Wvla -Wundef -Wwrite-strings \
           -Wstrict-prototypes -Wmissing-prototypes -Wold-style-definition \
           -Wpointer-arith -Wcast-qual -Wconversion -Wformat=2 -Wswitch-enum \
           -Wimplicit-fallthrough -Wnull-dereference -Wdouble-promotion
CLANG   := $(shell $(CC) --version 2>/dev/null | grep -m1 -o clang)
ifdef CLANG
WARN    += -Wcomma -Wunreachable-code -Wassign-enum
else
WARN    += -Wlogical-op -Wduplicated-cond -Wduplicated-branches -Wformat-overflow=2 -Wrestrict
endif
WARN    += $(if $(WERROR),-Werror)

# LEVEL differs between folders; see the compile rules. A second definition of _FORTIFY_SOURCE would be a warning.
LEVEL   := -O1
FORTIFY := $(if $(findstring _FORTIFY_SOURCE,$(CPPFLAGS) $(CFLAGS)),,-D_FORTIFY_SOURCE=2)
FLAGS_release  = $(LEVEL) $(FORTIFY) -fstack-protector-strong -fPIE
FLAGS_debug   := -DKCHAOS_STRICT -O0 -g3
FLAGS_asan    := -DKCHAOS_STRICT -Og -g3 -fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer
FLAGS_tsan    := -DKCHAOS_STRICT -Og -g3 -fsanitize=thread -fno-omit-frame-pointer
FLAGS_cov     := -DKCHAOS_STRICT -O0 --coverage -fprofile-update=atomic
FLAGS_fuzz    := -DKCHAOS_STRICT -O1 -g -fno-omit-frame-pointer -fsanitize=fuzzer-no-link,address,undefined,float-cast-overflow \
                 -fno-sanitize-recover=all
LINK_linux    := -Wl,-z,relro,-z,now
LINK_release  := -pie $(LINK_$(OS))
ifeq ($(origin FLAGS_$(MODE)),undefined)
$(error MODE must be one of release debug asan tsan cov fuzz, not '$(MODE)')
endif

# librdkafka is the system's where that is new enough, else built once for all MODEs. `system` takes the
# system's from 2.0 on, as elsewhere than on Linux; a folder, a tarball or a URL is built instead of the usual release.
LIBRDKAFKA  ?= $(shell { [ $(SYSTEM) != Linux ] || pkg-config --atleast-version=2.15.0 rdkafka 2>/dev/null; } && echo system)
ifeq ($(LIBRDKAFKA),system)
PKGS    += rdkafka
else
RDKAFKA := build/librdkafka
RDKAFKA_CFLAGS := -isystem $(RDKAFKA)/include
RDKAFKA_LIBS   := @$(RDKAFKA)/libs$(if $(filter tsan,$(MODE)),-shared)
endif

# pkg-config is silent here, because `make setup` may have yet to install the packages. See the rule for `flags`.
PKG_CFLAGS  := $(shell $(PKG_CONFIG) --cflags $(PKGS) 2>/dev/null)
LIBS        := $(RDKAFKA_LIBS) $(shell $(PKG_CONFIG) --libs $(PKGS) 2>/dev/null) -lm $(if $(filter Darwin,$(shell uname -s)),-liconv)
# CPPFLAGS, CFLAGS and LDFLAGS are the user's. They come last, so they win. The compile rules set MODE_FLAGS and OWN_FLAGS.
MODE_FLAGS   = $(FLAGS_$(MODE))
OWN_FLAGS   :=
cflags       = $(STD) $(WARN) $(MODE_FLAGS) -pipe -pthread $(PKG_CFLAGS) $(OWN_FLAGS) $(CPPFLAGS) $(CFLAGS)
CFLAGS_ALL  := $(RDKAFKA_CFLAGS) $(cflags)
LDFLAGS_ALL := $(MODE_FLAGS) $(LINK_$(MODE)) -pthread $(CFLAGS) $(LDFLAGS)

# below FOLDERS,PATTERN : the files at any depth
below    = $(sort $(foreach d,$(wildcard $(1)),$(shell find $(d) -name node_modules -prune -o -type f -name '$(2)' -print)))
ALLSRC  := $(call below,src,*.c)
SRC     := $(filter-out src/base/os_$(OTHEROS).c,$(ALLSRC))
ASSETS  := build/page/assets.c
BUILDID := build/build_id.c
LIBSRC  := $(filter-out src/cli/main.c,$(SRC)) $(ASSETS) $(BUILDID)
ALLTEST := $(call below,tests/unit tests/support/kit,*.c)
# tests_with IN_SOURCE,IN_TEST : the kit, the tests of each folder with the first pattern in a source, and those with the second
tests_with = $(sort $(filter tests/support/%,$(ALLTEST)) $(shell grep -lE '$(2)' $(ALLTEST)) \
             $(wildcard $(patsubst src/%,tests/unit/%*.c,$(dir $(shell grep -rlE '$(1)' src)))))
THREADED := pthread_|atomic_|fake_(node|web)|secure_node|mock_cluster|(load|external|arrival)_kit
# These two builds differ from the others only where threads run, or base/os.h is called.
TESTSRC := $(if $(filter tsan,$(MODE)),$(call tests_with,pthread_create,$(THREADED)),$(if $(PORTABLE),$(call tests_with,base/os\.h,base/os\.h),$(ALLTEST)))
FUZZSRC := $(sort $(wildcard tests/generated/fuzz/fuzz_*.c))
FUZZKIT := $(filter-out $(FUZZSRC),$(sort $(wildcard tests/generated/fuzz/*.c)))
BENCHES := $(addprefix $(BUILD)/,bench_analyse bench_ids bench_load bench_scale paced_loop plain_loop topic)
BENCHSRC := $(patsubst $(BUILD)/%,tests/bench/%.c,$(BENCHES))
TOOLSRC := tests/replay/lib/many_reports.c tests/replay/lib/without_rule.c
CFILES  := $(call below,src tests,*.[ch])
SCRIPTS := $(filter-out %.py,$(sort $(wildcard .ci/* tests/support/tools/*) $(call below,.github src compose tests,*.sh)))
# Each folder of src/ is compiled as one file, which reads the headers 60 times instead of 900. `make sources` and the MODEs
# debug and fuzz take each file alone: they notice a missing #include, and have the two warnings that are wrong across files.
JOINED  := $(if $(filter-out debug fuzz,$(MODE)),$(filter-out src/cli/main.c src/base/os_%,$(ALLSRC)))
folders  = $(patsubst %/,%,$(sort $(dir $(filter $(JOINED),$(1)))))
obj      = $(patsubst %,$(OBJECTS)/joined/%.o,$(call folders,$(1))) $(patsubst %.c,$(OBJECTS)/%.o,$(filter-out $(JOINED),$(1)))
# progress WHAT : one line for the whole build, and a count on a terminal
progress = $(if $(V),,$(eval STEPS += .)$(if $(word 2,$(STEPS)),,echo "make: compiling into $(BUILD); V=1 shows each command";) \
           [ ! -t 2 ] || printf '\033[K%s\r' "$(1)" >&2;)
link     = mkdir -p $(@D); $(if $(V),,[ ! -t 2 ] || printf '\033[K' >&2;) $(CC) $(LDFLAGS_ALL) -o $@ $^ $(LIBS)

.PHONY: all setup image system-librdkafka run test test-all test-soak test-slice test-random test-unit test-kept coverage test-browser test-hosts test-user test-runner-alone bench experiments fuzz fuzzers lint fmt fmt-check tidy layers codes headers syntax test-files \
        sources tidy-tests cppcheck shellcheck lint-python lint-java lint-javascript lint-lua actionlint lint-tools \
        page install uninstall archive deb dist container clean help FORCE
.DELETE_ON_ERROR:

all: $(RDKAFKA:%=%/libs) $(BUILD)/kchaos ## build the program (MODE=release|debug|asan|tsan|cov; PORTABLE=1: as on macOS)

# Packages link the same objects without symbols. RPATH, unlike RUNPATH, also holds for the libraries of libraries.
build/package/kchaos: LDFLAGS_ALL += -s
build/package/kchaos-bundled: LDFLAGS_ALL += -s -Wl,--disable-new-dtags,-rpath,'$$ORIGIN/../lib/kchaos'
$(BUILD)/kchaos build/package/kchaos build/package/kchaos-bundled: $(call obj,$(SRC) $(ASSETS) $(BUILDID))
	$(Q)$(link)

# The same objects without those of the three other products, which the runner must not need.
PRODUCTS := src/application/% src/external/% src/predict/%
$(BUILD)/runner_alone: $(call obj,$(filter-out $(PRODUCTS),$(SRC)) $(ASSETS) $(BUILDID))
	$(Q)$(link)

$(BUILD)/unit: $(call obj,$(LIBSRC) $(TESTSRC)) | test-files
	$(Q)$(link) $(shell $(PKG_CONFIG) --libs check)

$(BUILD)/bench_analyse $(BUILD)/bench_ids $(BUILD)/bench_load: $(BUILD)/%: $(OBJECTS)/tests/bench/%.o $(call obj,$(LIBSRC))
	$(Q)$(link)

# Linked after the program: tests use it only if it is not older.
$(BUILD)/many_reports: $(call obj,tests/replay/lib/many_reports.c $(LIBSRC)) | $(BUILD)/kchaos $(BUILD)/without_rule
	$(Q)$(link)

$(BUILD)/without_rule: $(call obj,tests/replay/lib/without_rule.c $(LIBSRC))
	$(Q)$(link)

# With the nodes and brokers that the unit tests have.
SCALEKIT := tests/bench/bench_scale.c $(patsubst %,tests/support/kit/%.c,fake_node fake_access fake_topics replies mock_cluster)
$(BUILD)/bench_scale: $(call obj,$(LIBSRC) $(SCALEKIT))
	$(Q)$(link)

# Without anything of ours.
$(BUILD)/paced_loop $(BUILD)/plain_loop $(BUILD)/topic: $(BUILD)/%: $(OBJECTS)/tests/bench/%.o
	$(Q)$(link)

FUZZERS := $(patsubst tests/generated/fuzz/%.c,$(BUILD)/%,$(FUZZSRC))
$(FUZZERS): $(BUILD)/%: $(OBJECTS)/tests/generated/fuzz/%.o $(call obj,$(LIBSRC) $(FUZZKIT))
	$(Q)$(link) -fsanitize=fuzzer

objects_in = $(call obj,$(filter $(foreach d,$(1),src/$(d)/%),$(SRC)))
# Only these see librdkafka's headers. The others are compiled while it is downloaded and configured.
KAFKASRC := $(filter src/runner/admin/% src/external/cluster/% src/kafka/client/% src/runner/load/drivers/%,$(SRC)) $(filter tests/%.c,$(CFILES))
$(call obj,$(KAFKASRC)): $(RDKAFKA:%=%/libs)
$(call obj,$(KAFKASRC)): OWN_FLAGS += $(RDKAFKA_CFLAGS)

# Only code that handles each record or packet gains by -O2. Code that waits for Docker, or reads or writes a file once,
# gets -Og, which compiles in half the time.
HOTOBJ  := $(call objects_in,base application/capture kafka/protocol model/run model/failures predict/simulation predict/what_if \
             $(addprefix runner/,record analyse/common analyse/workloads))
COLDOBJ := $(call objects_in,cli compose docker kafka/oauth kafka/security model/messages external/cluster hunt/cli predict/cli \
             $(addprefix application/,cli connect expect fault run stores) $(addprefix runner/,admin advice cluster expect fault run scenario selector))
$(HOTOBJ) $(call obj,$(BENCHSRC)): LEVEL := -O2
$(COLDOBJ): LEVEL := -Og

# A unit test runs once, so optimising it costs more than it saves. gcov counts no lines of tests.
$(OBJECTS)/tests/unit/%.o: MODE_FLAGS = $(filter-out -O% $(FORTIFY) --coverage,$(FLAGS_$(MODE)))
$(OBJECTS)/tests/support/%.o: MODE_FLAGS = $(filter-out --coverage,$(FLAGS_$(MODE)))
$(OBJECTS)/tests/%.o: OWN_FLAGS += -Itests/support/kit $(shell $(PKG_CONFIG) --cflags check 2>/dev/null) -Wno-pedantic
$(call obj,$(JOINED)): OWN_FLAGS += -Wno-shadow -Wno-null-dereference
$(call obj,$(ASSETS)): OWN_FLAGS += --embed-dir=.

compile  = mkdir -p $(@D); $(call progress,$(words $(STEPS) .): $*) $(MALLOC) $(CC) $(cflags) -MMD -MP -c -o $@ $<
$(OBJECTS)/%.o: %.c $(OBJECTS)/flags
	$(Q)$(compile)

$(call obj,$(JOINED)): $(OBJECTS)/joined/%.o: $(OBJECTS)/joined/%.c $(OBJECTS)/flags
	$(Q)$(compile)
$(patsubst %.o,%.c,$(call obj,$(JOINED))): $(OBJECTS)/joined/%.c: FORCE
	$(Q)src/packaging/join.sh $@ $(filter $(wildcard $*/*.c),$(JOINED))

# What the page carries. npm is asked when its lock changes, and only then.
UPLOT   := build/page/npm/node_modules/uplot
build/page/uplot: src/runner/report/html/package-lock.json src/runner/report/html/uplot.sh
	$(Q)src/runner/report/html/uplot.sh build/page/npm; touch $@
# The asset of page.css is called page_css.
EMBEDDED := $(wildcard src/runner/report/html/*.css src/runner/report/html/*.js src/application/stores/*.sh src/application/stores/*.js src/application/stores/*.lua)
$(ASSETS): src/packaging/embed.sh $(EMBEDDED) build/page/uplot
	$(Q)$< $(foreach file,$(EMBEDDED),$(subst .,_,$(notdir $(file)))=$(file)) \
	  uplot_js=$(UPLOT)/dist/uPlot.iife.min.js uplot_css=$(UPLOT)/dist/uPlot.min.css \
	  uplot_licence=$(UPLOT)/LICENSE > $@

# The commit is in a file of its own, so that a new one recompiles nothing else.
$(BUILDID): FORCE
	$(Q)mkdir -p $(@D); text=$$(src/packaging/build-id.sh --source) && \
	  { printf '%s\n' "$$text" | cmp -s - $@ || printf '%s\n' "$$text" > $@; }

# Rebuild everything when the compiler or the flags change, and only then. One unknown module would empty pkg-config's whole answer.
CC_PATH  = $(strip $(shell command -v $(firstword $(CC)) || echo $(firstword $(CC))) $(wordlist 2,$(words $(CC)),$(CC)))
STAMP    = '$(subst ','\'',$(CC_PATH) $(CFLAGS_ALL))'
$(OBJECTS)/flags: FORCE
	$(Q)for module in $(PKGS); do $(PKG_CONFIG) --exists $$module || \
	  { echo "make: pkg-config does not find the library $$module; next step: make setup" >&2; exit 3; }; done
	$(Q)mkdir -p $(@D); echo $(STAMP) | cmp -s - $@ || \
	  { CC='$(CC)' $(COMPILER) && echo '$(CC_PATH)' > $(@D)/compiler && echo $(STAMP) > $@; }
FORCE:

ifdef RDKAFKA
$(RDKAFKA)/libs: FORCE
	$(Q)$(MALLOC) src/packaging/librdkafka.sh $(RDKAFKA) '$(LIBRDKAFKA)'
else
$(OBJECTS)/flags: | system-librdkafka
system-librdkafka:
	$(Q)src/packaging/librdkafka.sh --check-system
endif

# All packages of a target in one call, so that one line names what is missing.
define prepare
$(Q)compose/host/packages.sh build engine $(1)
$(Q)compose/host/engine.sh
endef

# What is built may only be known once the packages are there: hence a second make. Its extra job is for the image,
# which mostly waits for the network and the disk.
WITH_IMAGE := --no-print-directory -j$$(($(JOBS) + 1)) image
image:
	$(Q)compose/image/get.sh

SLOW_TOOLS := test package witness hosts
define run_tests
+$(Q)$(MAKE) $(WITH_IMAGE) all $(BUILD)/unit $(BUILD)/many_reports $(2)
$(Q)compose/image/helper.sh
$(Q)BUILD=$(BUILD) tests/run.sh $(1)
endef

setup:                                  ## install what is missing: packages, engine, Kafka image, helper image
	$(call prepare,unit)
	$(Q)compose/image/get.sh
	$(Q)compose/image/helper.sh || echo "setup: warning: there is no helper image; only network and disk faults need it, and kchaos then tries to build it" >&2

run:                                    ## set up, build, and run the first scenario to a verdict
	$(call prepare)
	$(Q)$(MAKE) $(WITH_IMAGE) all
	$(Q)$(BUILD)/kchaos run scenarios/minority-outage.yaml --retry 2

test:                                   ## set up; run unit tests, a sample of the kept runs (ALL_KEPT=1: all), and short tests on real clusters
ifeq ($(SYSTEM),Linux)
	$(Q)echo "make: on two cores the tests take $(if $(ALL_KEPT),6 to 15,2 to 3) minutes, and the first build 2 to 3 more"
	$(call prepare,test)
	$(call run_tests,test)
else
	$(Q)echo "make: only the unit tests run on $(SYSTEM); the others need Linux, and count as skipped"
	$(Q)compose/host/packages.sh test
	$(Q)$(MAKE) --no-print-directory -j$(JOBS) $(BUILD)/unit
	$(Q)BUILD=$(BUILD) tests/run.sh test
endif

test-all: export ALL_KEPT = 1
test-all:                               ## also a test of each subject on real clusters, with packages and several hosts; root
	$(call prepare,$(SLOW_TOOLS))
	$(call run_tests,all,$(BENCHES))

test-soak:                              ## the other variants of those, and each shipped scenario five times; root
	$(call prepare,$(SLOW_TOOLS))
	$(call run_tests,soak)

test-slice:                             ## seven minutes of the slow tests: in rotation, and those that cover the last commits; root
	$(call prepare,$(SLOW_TOOLS))
	$(call run_tests,slice,$(BENCHES))

test-random:                            ## RUNS (10) generated scenarios from SEED on; results are held against the recordings
	$(call prepare,test)
	$(Q)$(MAKE) $(WITH_IMAGE) all
	$(Q)compose/image/helper.sh
	$(Q)python3 -B tests/generated/random/run.py $(BUILD)/kchaos runs/random $(SEED:%=--seed %) $(RUNS:%=--runs %)

test-unit: $(BUILD)/unit                ## unit tests only; no Docker, no network
	$(Q)TSAN_OPTIONS="suppressions=$(CURDIR)/tests/support/tsan.supp $(TSAN_OPTIONS)" ./$<

test-kept: $(BUILD)/many_reports        ## read each kept run and write it in every format; meant for MODE=asan
	$(Q)BUILD=$(BUILD) python3 -B tests/replay/lib/every_format.py

coverage:                               ## which lines the unit tests and kept runs execute, or else TESTS of tests/run.sh
	$(Q)compose/host/packages.sh build unit coverage
	$(Q)$(MAKE) --no-print-directory -j$(JOBS) MODE=cov build/cov/unit build/cov/many_reports
	$(Q)find build/cov -name '*.gcda' -delete
	-$(Q)$(if $(TESTS),BUILD=build/cov tests/run.sh $(TESTS),$(MAKE) --no-print-directory -k MODE=cov test-unit test-kept)
	$(Q)mkdir -p build/cov/report
	$(Q)gcovr --filter src/ --sort-uncovered --print-summary --txt build/cov/report/lines.txt \
	  $(if $(HTML),--html-details build/cov/report/index.html) build/cov/joined build/cov/src
	$(Q)echo "coverage: build/cov/report/lines.txt has the missed lines of each source; HTML=1 writes pages beside it"

test-browser:                           ## the HTML report in a real browser: of RUNS, or of a sample of the kept runs
	$(Q)compose/host/packages.sh build unit browser
	$(Q)$(MAKE) --no-print-directory -j$(JOBS) all $(BUILD)/bench_scale
	$(Q)KCHAOS=$(CURDIR)/$(BUILD)/kchaos SCALE=$(CURDIR)/$(BUILD)/bench_scale tests/replay/browser/run.sh
	$(Q)KCHAOS=$(CURDIR)/$(BUILD)/kchaos tests/replay/browser/print.sh

test-hosts:                             ## all tests on several hosts: three engines on this machine; root
	$(call prepare,witness hosts)
	$(call run_tests,hosts)

test-user:                              ## `make run`, or TARGET, in a fresh clone, by an ordinary user on a new engine; root
	$(call prepare)
	$(Q)$(MAKE) $(WITH_IMAGE) $(RDKAFKA:%=%/libs)
	$(Q)tests/live/user/run.sh $(or $(TARGET),run)

test-runner-alone:                      ## without src/application, external and predict, kchaos links and passes the first scenario
	$(call prepare)
	$(Q)$(MAKE) $(WITH_IMAGE) $(BUILD)/runner_alone
	$(Q)BUILD=$(BUILD) tests/run.sh tests/live/start/runner_alone.sh

bench: setup                            ## print the measured figures of docs/explanation/performance.md
	$(Q)compose/host/packages.sh witness
	$(Q)$(MAKE) --no-print-directory -j$(JOBS) all $(BENCHES)
	$(Q)BUILD=$(CURDIR)/$(BUILD) KCHAOS=$(CURDIR)/$(BUILD)/kchaos tests/bench/bench.sh

experiments: setup                      ## run all scenarios, or those in ONLY, and write docs/reference/scenarios.md
	$(Q)$(MAKE) --no-print-directory -j$(JOBS) all
	$(Q)KCHAOS=$(CURDIR)/$(BUILD)/kchaos tests/bench/experiments.sh $(ONLY)

page:                                   ## get uPlot for the HTML report, where the build had to do without, and build
	$(Q)compose/host/packages.sh page
	$(Q)rm -f build/page/uplot; $(MAKE) --no-print-directory all

headers: $(RDKAFKA:%=%/libs)            ## each header compiles alone
	$(Q)for h in $(filter src/%.h,$(CFILES)); do printf '#include "%s"\ntypedef int not_empty;\n' "$${h#src/}" | \
	  $(CC) $(CFLAGS_ALL) -fsyntax-only -x c - || exit 1; done

sources: $(RDKAFKA:%=%/libs)            ## each source compiles alone and without a warning; meant for CC=clang
	$(Q)printf '%s\n' $(ALLSRC) | xargs -P $(JOBS) -n 50 $(CC) $(CFLAGS_ALL) -Werror -fsyntax-only

syntax: $(RDKAFKA:%=%/libs)             ## what tests do not build compiles, too: fuzz targets and benchmarks
	$(Q)$(CC) $(CFLAGS_ALL) -Werror -Itests/support/kit -fsyntax-only $(FUZZSRC) $(FUZZKIT) $(BENCHSRC)

test-files:                             ## each C file under tests/ is built, and each unit test file has a test
	$(Q)tests/support/tools/check-test-files $(ALLTEST) $(FUZZSRC) $(FUZZKIT) $(BENCHSRC) $(TOOLSRC)

codes:                                  ## each code of a message is used, and hardly any message has none
	$(Q)tests/support/tools/check-codes

layers:                                 ## includes point downwards only, names are there once, tests are named after sources
	$(Q)tests/support/tools/check-layers
	$(Q)tests/support/tools/check_names.py
	$(Q)tests/support/tools/check_test_names.py

compile_commands.json: FORCE $(RDKAFKA:%=%/libs) ## for clangd and clang-tidy
	$(Q)tests/support/tools/compdb '$(subst ','\'',$(CC) $(filter-out -Werror,$(CFLAGS_ALL)) -Itests/support/kit)' $(filter %.c,$(CFILES)) > $@

TIDY     = $(MALLOC) $(call llvm,clang-tidy) --quiet -p .
# The analyzers read new code. Those that follow each path take seconds for a file, so they read only the newest of it.
NEWEST  ?= 150
CHANGED  = $(if $(filter-out all,$(NEWEST)),--changed)
SLOW     = $(CHANGED:%=% --newest $(NEWEST))
# analyse NAME,COMMAND : runs COMMAND for each file that follows, unless it has passed in this build tree as it is
analyse  = tests/support/tools/lint_changed.py --stamps $(BUILD)/$(1) --run "$(2)"
tidy: compile_commands.json             ## clang-tidy on the changed sources, its analyzer on the NEWEST (150) of them; NEWEST=all: on each source
	$(Q)$(call analyse,tidy,$(TIDY) --checks=-clang-analyzer-*) $(CHANGED) $(ALLSRC)
	$(Q)$(call analyse,analyzer,$(TIDY)) $(SLOW) $(ALLSRC)

# lint CHECK,COMMAND : runs COMMAND with the files of a check, if it has any; see tests/support/tools/lint-files
lint     = files=$$(tests/support/tools/lint-files $(1)) && { [ -z "$$files" ] || printf '%s\n' $$files | $(2); }
LINTER  := tests/support/tools/linter
libraries = tests/data/applications/libraries.sh build/libraries $(1) >/dev/null

TIDY_TESTS = $(TIDY) --header-filter='$$(printf '%s|' $$files)src/.*'
tidy-tests: compile_commands.json       ## the same on the C files under tests/, but for the old ones
	$(Q)$(call lint,c-tests,grep '\.c$$' | xargs $(call analyse,tidy,$(TIDY_TESTS) --checks=-clang-analyzer-*) $(CHANGED))
	$(Q)$(call lint,c-tests,grep '\.c$$' | xargs $(call analyse,analyzer,$(TIDY_TESTS)) $(SLOW))

# cppcheck 2.10 takes the colons of _Generic for those of a conditional. With -D alone, it would try no other #if.
CPPCHECK := cppcheck --quiet --enable=warning,performance,portability --inline-suppr --error-exitcode=1 -Isrc \
  '-D_Generic(...)=chosen' --max-configs=12
cppcheck:
	$(Q)$(call analyse,cppcheck,$(CPPCHECK)) $(SLOW) $(ALLSRC)

shellcheck:
	$(Q)shellcheck -x $(SCRIPTS)

lint-python:                            ## ruff; for what is no test also annotations and mypy
	$(Q)$(call lint,python,xargs $(LINTER) ruff check --quiet --no-cache)
	$(Q)$(call lint,python-types,xargs $(LINTER) ruff check --quiet --no-cache --select ANN)
	$(Q)$(call libraries,pytest)
	$(Q)$(call lint,python-types,PYTHONPATH=build/libraries/pytest xargs -n 1 $(LINTER) mypy --strict --no-error-summary --cache-dir build/tools/mypy-cache)

lint-java:                              ## javac with all warnings on the JUnit extension
	$(Q)$(call libraries,junit)
	$(Q)javac --release 25 -Xlint:all -Werror -cp 'build/libraries/junit/*' -d build/tools/classes \
	  src/fixtures/junit/*.java tests/live/application/fixtures/*.java

lint-javascript:                        ## eslint; for what is no test also tsc
	$(Q)$(call lint,javascript,xargs $(LINTER) eslint --config tests/support/lint/eslint.config.mjs --max-warnings 0)
	$(Q)$(call lint,javascript-types,xargs $(LINTER) tsc --allowJs --checkJs --noEmit --strict --skipLibCheck \
	  --target es2025 --module nodenext --typeRoots build/tools/node/node_modules/@types --types node)

lint-lua:
	$(Q)luacheck --quiet --no-color src/application/stores/*.lua

actionlint:
	$(Q)$(LINTER) actionlint .github/workflows/*.yml docs/ci/github.yml

lint-tools:                             ## install all that `make lint` needs, which then downloads nothing
	$(Q)compose/host/packages.sh build lint
	$(Q)$(call libraries,pytest junit)
	$(Q)for tool in ruff mypy eslint actionlint; do $(LINTER) $$tool --version >/dev/null || exit; done

# The quick ones first, and those that use all processors last.
lint: lint-tools                        ## everything that reads the code without running it
	$(Q)$(MAKE) --no-print-directory -j$(JOBS) -k fmt-check test-files layers codes lint-python lint-java lint-javascript lint-lua actionlint \
	  shellcheck headers syntax cppcheck tidy-tests tidy
	$(Q)echo "lint: clean"

fmt:                                    ## format in place
	$(Q)clang-format -i $(CFILES)
fmt-check:
	$(Q)clang-format --dry-run -Werror $(CFILES)

fuzz:                                   ## run each libFuzzer target for FUZZ_SECONDS (60), or those in FUZZ
	$(Q)compose/host/packages.sh build fuzz
	$(Q)$(MAKE) --no-print-directory -j2 MODE=fuzz CC=$(call llvm,clang) fuzzers
	$(Q)tests/support/tools/fuzz $${FUZZ_SECONDS:-60} $(FUZZ)

fuzzers: $(FUZZERS)

PROGRAM := $(BUILD)/kchaos
ROOT    := $(DESTDIR)$(PREFIX)
SHARE   := $(ROOT)/share/kchaos
MANUAL  := $(ROOT)/share/doc/kchaos
# Where zsh looks depends on who installs: distributions have a folder of their own.
ZSHDIR  ?= share/zsh/site-functions
PAGES   := man1/kchaos.1 man5/kchaos-scenario.5 man5/kchaos-run.5
SHELLS  := bash:share/bash-completion/completions/kchaos zsh:$(ZSHDIR)/_kchaos \
           fish:share/fish/vendor_completions.d/kchaos.fish
install: $(PROGRAM)                     ## install under PREFIX (default /usr/local), staged in DESTDIR
	$(Q)install -d $(ROOT)/bin && install -m755 $(PROGRAM) $(ROOT)/bin/kchaos
	$(Q)install -d $(SHARE)/scenarios/hosts $(SHARE)/compose/image $(SHARE)/compose/host $(SHARE)/compose/shop
	$(Q)install -m644 scenarios/*.yaml scenarios/*.in scenarios/*.json $(SHARE)/scenarios/
	$(Q)install -m644 scenarios/hosts/*.yaml $(SHARE)/scenarios/hosts/
	$(Q)install -m644 compose/*.yaml $(SHARE)/compose/
	$(Q)install -m644 compose/shop/compose.yaml compose/shop/Shop.* $(SHARE)/compose/shop/
	$(Q)cp -R compose/image/. $(SHARE)/compose/image/
	$(Q)cp -R compose/connect $(SHARE)/compose/ && rm -rf $(SHARE)/compose/connect/target
	$(Q)install -m755 compose/host/*.sh $(SHARE)/compose/host/
	$(Q)set -e; for licences in $(RDKAFKA:%=%/LICENSES.txt); do \
	  if [ -e $$licences ]; then install -m644 $$licences $(SHARE)/; fi; done
	$(Q)set -e; for file in $(filter-out %.pyc,$(call below,docs/ci src/fixtures,*)); do to=$(SHARE)/$${file#*/}; \
	  install -d $${to%/*}; install -m644 $$file $$to; done
	$(Q)set -e; for page in README.md CHANGELOG.md $$(find docs -type f ! -path 'docs/ci/*'); do to=$(MANUAL)/$$page; \
	  install -d $${to%/*}; install -m644 $$page $$to; done
	$(Q)set -e; for page in $(PAGES); do name=$${page#*/}; to=$(ROOT)/share/man/$$page; \
	  install -d $${to%/*}; $(PROGRAM) manual $${name%.*} > $$to; chmod 644 $$to; done
	$(Q)set -e; for shell in $(SHELLS); do to=$(ROOT)/$${shell#*:}; \
	  install -d $${to%/*}; $(PROGRAM) completion $${shell%%:*} > $$to; chmod 644 $$to; done

uninstall:                              ## remove what `make install` installed
	$(Q)rm -f $(addprefix $(ROOT)/,bin/kchaos $(addprefix share/man/,$(PAGES)) $(foreach s,$(SHELLS),$(lastword $(subst :, ,$s))))
	$(Q)rm -rf $(SHARE) $(MANUAL)

archive:                                ## build/package/kchaos-linux-ARCH.tar.gz, which needs only glibc and Docker
	$(Q)compose/host/packages.sh build
	$(Q)src/packaging/archive.sh $(VERSION)

deb:                                    ## build/package/kchaos_VERSION_ARCH.deb, for Debian and its kin
	$(Q)compose/host/packages.sh build package
	$(Q)src/packaging/deb.sh $(VERSION)

dist:                                   ## build/package/kchaos-VERSION.tar.gz, the sources as committed
	$(Q)src/packaging/dist.sh $(VERSION)

container: setup                        ## the image kchaos:VERSION, kchaos for machines that have an engine only
	$(Q)src/packaging/container.sh $(VERSION)

clean:                                  ## remove build/
	$(Q)rm -rf build compile_commands.json
help:                                   ## this list
	@awk -F ':.*## ' '/^[a-z_.-]*:.*## / {printf "  %-22s%s\n", $$1, $$2}' Makefile

-include $(patsubst %.o,%.d,$(call obj,$(SRC) $(ASSETS) $(TESTSRC) $(FUZZSRC) $(FUZZKIT) $(BENCHSRC) $(TOOLSRC)))

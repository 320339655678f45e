Redmine::DefaultData::Loader.load('en')
Setting.rest_api_enabled = '1'
Setting.notified_events = []
User.find_by_login('admin').update!(password: ENV['ADMIN_PASSWORD'], must_change_passwd: false)
